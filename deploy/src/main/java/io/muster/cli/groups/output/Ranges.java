package io.muster.cli.groups.output;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Partition numbers for people. */
final class Ranges {
    private Ranges() {}

    /** As in {@code 0-49, 52, 53}. A range has at least three numbers. */
    static String of(Collection<Integer> numbers) {
        List<Integer> sorted = numbers.stream().sorted().distinct().toList();
        List<String> parts = new ArrayList<>();
        int first = 0;
        while (first < sorted.size()) {
            int last = first;
            while (last + 1 < sorted.size() && sorted.get(last + 1) - sorted.get(last) == 1) {
                last++;
            }
            boolean isRange = last - first >= 2;
            parts.add(sorted.get(first) + (isRange ? "-" + sorted.get(last) : ""));
            first = (isRange ? last : first) + 1;
        }
        return String.join(", ", parts);
    }
}
