package io.muster.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.testing.PropertySeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.AddLifecycleHook;

@AddLifecycleHook(PropertySeeds.class)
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
