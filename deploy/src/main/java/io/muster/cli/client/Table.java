package io.muster.cli.client;

import io.muster.support.Printable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Columns as wide as their content. No cell can break its line or act on the terminal. */
public final class Table {
    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... titles) {
        rows.add(List.of(titles));
    }

    public Table row(Object... cells) {
        rows.add(Arrays.stream(cells).map(String::valueOf).map(Printable::line).toList());
        return this;
    }

    /** Adds a row whose last two cells have several lines each. */
    public Table tallRow(List<Object> cells, List<String> left, List<String> right) {
        for (int line = 0; line < Math.max(left.size(), right.size()); line++) {
            List<Object> row = new ArrayList<>(line == 0 ? cells : Collections.nCopies(cells.size(), ""));
            row.add(line < left.size() ? left.get(line) : "");
            row.add(line < right.size() ? right.get(line) : "");
            row(row.toArray());
        }
        return this;
    }

    @Override
    public String toString() {
        String format = IntStream.range(0, rows.get(0).size())
                .mapToObj(column -> "%-" + (width(column) + 2) + "s")
                .collect(Collectors.joining());
        return rows.stream()
                .map(row -> format.formatted(row.toArray()).stripTrailing())
                .collect(Collectors.joining(System.lineSeparator()))
                .stripTrailing();
    }

    private int width(int column) {
        return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
    }

    public static String orDash(String cell) {
        return cell.isEmpty() ? "-" : cell;
    }
}
