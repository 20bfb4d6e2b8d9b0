package io.muster.cluster.deploys;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The committed output of a {@link Release}, whose input had one record for each key and round. Any thread. */
final class Counts {
    private record Output(int round, int count) {}

    private final int keys;
    private final Map<String, List<Output>> outputs = new TreeMap<>();

    Counts(int keys) {
        this.keys = keys;
    }

    /** @param value {@code ROUND:COUNT} */
    synchronized void add(String key, String value) {
        String[] numbers = value.split(":");
        outputs.computeIfAbsent(key, absent -> new ArrayList<>())
                .add(new Output(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1])));
    }

    /** Whether every key has as many outputs as there are rounds up to this one. */
    synchronized boolean hasReached(int round) {
        return outputs.size() == keys
                && outputs.values().stream()
                        .allMatch(ofKey -> ofKey.stream()
                                        .filter(output -> output.round() <= round)
                                        .count()
                                >= round);
    }

    /** Every key has each round once. Exactly this many stores have counted them, each from 1 on, without a gap or a repeat. */
    synchronized void assertExact(int rounds, int stores) {
        assertThat(outputs).hasSize(keys);
        outputs.forEach((key, ofKey) -> {
            assertOneTo(rounds, ofKey.stream().map(Output::round).sorted().toList(), "rounds of " + key);
            List<Integer> rest =
                    new ArrayList<>(ofKey.stream().map(Output::count).sorted().toList());
            for (int store = 0; store < stores; store++) {
                List<Integer> ofStore = rest.stream().distinct().toList();
                assertOneTo(Math.max(1, ofStore.size()), ofStore, "counts of " + key);
                ofStore.forEach(rest::remove);
            }
            assertThat(rest).as("repeated counts of %s", key).isEmpty();
        });
    }

    /** Names the first wrong number instead of printing thousands. */
    private static void assertOneTo(int last, List<Integer> numbers, String what) {
        IntStream.range(0, Math.min(last, numbers.size()))
                .forEach(i -> assertThat(numbers.get(i)).as(what).isEqualTo(i + 1));
        assertThat(numbers.size()).as("number of " + what).isEqualTo(last);
    }
}
