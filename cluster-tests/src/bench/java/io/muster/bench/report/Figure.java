package io.muster.bench.report;

import java.util.List;

/**
 * What a column holds.
 *
 * @param heading with the unit
 * @param baselines the rows that it is compared with, each in a further column; a figure that is compared also shows its range
 */
public record Figure(String heading, List<String> baselines) {
    public Figure {
        baselines = List.copyOf(baselines);
    }

    public static Figure of(String heading, String... baselines) {
        return new Figure(heading, List.of(baselines));
    }
}
