package io.muster.bench.report;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The readings of a scenario's rounds, shown as medians. A ratio is that of two medians in the same section, if it has both. */
public final class ResultTable {
    private static final MathContext THREE_DIGITS = new MathContext(3);

    private record Row(String section, String name) {}

    private final String conditions;
    private final List<Figure> figures;
    private final Map<Row, List<Reading>> readings = new LinkedHashMap<>();

    /** @param conditions the sentences above the table */
    public ResultTable(String conditions, Figure... figures) {
        this.conditions = conditions;
        this.figures = List.of(figures);
    }

    /** @param section what precedes the row's name; may be empty */
    public void add(String section, Reading reading) {
        if (reading.values().size() != figures.size()) {
            throw new IllegalArgumentException(reading + " does not fit " + figures);
        }
        readings.computeIfAbsent(new Row(section, reading.row()), row -> new ArrayList<>())
                .add(reading);
    }

    /** @param limit of the waits whose figure is infinite */
    public String markdown(Duration limit) {
        List<String> headings = new ArrayList<>(List.of(""));
        for (Figure figure : figures) {
            headings.add(figure.heading());
            figure.baselines().forEach(baseline -> headings.add("÷ " + baseline));
        }
        return conditions + "\n\n" + line(headings)
                + "|" + String.join("|", Collections.nCopies(headings.size(), "---")) + "|\n"
                + readings.keySet().stream().map(row -> line(cells(row, limit))).collect(Collectors.joining());
    }

    /** The medians of the figures that have a baseline. */
    public BarChart chart() {
        Map<String, List<Double>> medians = new LinkedHashMap<>();
        int[] compared = IntStream.range(0, figures.size())
                .filter(i -> !figures.get(i).baselines().isEmpty())
                .toArray();
        readings.keySet()
                .forEach(row -> medians.put(
                        label(row),
                        IntStream.of(compared)
                                .mapToObj(i -> median(values(row, i)))
                                .toList()));
        return new BarChart(
                IntStream.of(compared).mapToObj(i -> figures.get(i).heading()).toList(), medians);
    }

    private static String label(Row row) {
        return row.section().isEmpty() ? row.name() : row.section() + ": " + row.name();
    }

    /** Three significant digits, with separators of thousands; nothing for NaN. */
    public static String format(double value) {
        if (!Double.isFinite(value)) {
            return Double.isNaN(value) ? "" : "∞";
        }
        BigDecimal rounded = BigDecimal.valueOf(value).round(THREE_DIGITS);
        return rounded.doubleValue() >= 1000
                ? String.format(Locale.ROOT, "%,d", rounded.longValue())
                : rounded.stripTrailingZeros().toPlainString();
    }

    public static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private List<String> cells(Row row, Duration limit) {
        List<String> cells = new ArrayList<>();
        cells.add(label(row));
        for (int i = 0; i < figures.size(); i++) {
            List<String> baselines = figures.get(i).baselines();
            double median = median(values(row, i));
            String value = Double.isInfinite(median) ? "not within " + limit.toSeconds() + " s" : format(median);
            cells.add(value + (baselines.isEmpty() ? "" : range(row, i)));
            for (String baseline : baselines) {
                Row peer = new Row(row.section(), baseline);
                double base = readings.containsKey(peer) ? median(values(peer, i)) : Double.NaN;
                double ratio = Double.isFinite(base) ? median / base : Double.NaN;
                String digits = ratio > 0 && ratio < 0.02 ? "%.4f" : "%.2f";
                cells.add(Double.isFinite(ratio) ? String.format(Locale.ROOT, digits, ratio) : "");
            }
        }
        return cells;
    }

    private String range(Row row, int figure) {
        var all = values(row, figure).filter(value -> !Double.isNaN(value)).summaryStatistics();
        return all.getCount() < 2 ? "" : " (" + format(all.getMin()) + "–" + format(all.getMax()) + ")";
    }

    private DoubleStream values(Row row, int figure) {
        return Objects.requireNonNull(readings.get(row), () -> "no readings of " + row).stream()
                .mapToDouble(reading -> reading.values().get(figure));
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
