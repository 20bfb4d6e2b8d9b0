package io.muster.bench.report;

import java.util.Arrays;
import java.util.List;

/**
 * One round's values for one row, in the order of the table's figures. NaN stands for a figure that the row does not have, and infinity for
 * a wait that reached its limit.
 */
public record Reading(String row, List<Double> values) {
    public Reading {
        values = List.copyOf(values);
    }

    public static Reading of(String row, double... values) {
        return new Reading(row, Arrays.stream(values).boxed().toList());
    }

    @Override
    public String toString() {
        return row + " " + values.stream().map(ResultTable::format).toList();
    }
}
