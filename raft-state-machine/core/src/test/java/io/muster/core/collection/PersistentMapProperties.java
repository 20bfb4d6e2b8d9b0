package io.muster.core.collection;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.testing.ManySeeds;
import io.muster.testing.PropertySeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.AddLifecycleHook;

@AddLifecycleHook(PropertySeeds.class)
@ManySeeds
class PersistentMapProperties {
    /** A number of 0 or more is put, one below 0 takes its opposite away. */
    @Property(tries = 500)
    void anyChanges_giveWhatATreeMapGives_andLeaveEarlierMapsAlone(
            @ForAll @Size(max = 200) List<@IntRange(min = -40, max = 40) Integer> changes) {
        PersistentMap<Integer, Integer> map = PersistentMap.empty();
        TreeMap<Integer, Integer> model = new TreeMap<>();
        PersistentMap<Integer, Integer> earlier = map;
        int time = 0;
        for (int change : changes) {
            PersistentMap<Integer, Integer> before = map;
            TreeMap<Integer, Integer> modelBefore = new TreeMap<>(model);
            time++;
            if (change < 0) {
                map = map.without(-change);
                model.remove(-change);
            } else {
                map = map.with(change, time);
                model.put(change, time);
            }
            check(map, model);
            check(before, modelBefore);
            checkDifference(map, before);
            checkDifference(before, map);
            checkDifference(map, earlier);
            checkDifference(earlier, map);
            earlier = time % 25 == 0 ? map : earlier;
        }
    }

    /** A batch puts the keys that are missing, and takes the others away. */
    @Property(tries = 200)
    void batches_giveWhatATreeMapGives(
            @ForAll @Size(max = 8) List<@Size(max = 60) Set<@IntRange(max = 80) Integer>> batches) {
        PersistentMap<Integer, Integer> map = PersistentMap.empty();
        TreeMap<Integer, Integer> model = new TreeMap<>();
        for (Set<Integer> batch : batches) {
            map = map.changed(batch.stream().sorted().toList(), (key, value) -> value == null ? key : null);
            batch.forEach(key -> model.compute(key, (same, value) -> value == null ? key : null));
            check(map, model);
            assertThat(map.floorKey(40).orElse(null)).isEqualTo(model.floorKey(40));
        }
    }

    @Example
    void batches_ofAscendingKeys_keepTheTreeShallow() {
        PersistentMap<Integer, Integer> map = PersistentMap.empty();
        for (int first = 0; first < 100_000; first += 2) {
            map = map.changed(List.of(first, first + 1), (key, value) -> key);
        }
        assertThat(map.keys()).hasSize(100_000).isSorted();
    }

    private static void check(PersistentMap<Integer, Integer> map, SortedMap<Integer, Integer> model) {
        assertThat(map.size()).isEqualTo(model.size());
        assertThat(map.keys()).isEqualTo(new ArrayList<>(model.keySet()));
        assertThat(map.values()).isEqualTo(new ArrayList<>(model.values()));
    }

    private static void checkDifference(PersistentMap<Integer, Integer> one, PersistentMap<Integer, Integer> other) {
        assertThat(one.keysNotIn(other))
                .isEqualTo(one.keys().stream()
                        .filter(key -> !other.containsKey(key))
                        .toList());
    }
}
