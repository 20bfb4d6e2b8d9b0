package io.muster.bench.report;

import static io.muster.bench.report.Svg.text;

import java.util.List;
import java.util.Map;

/**
 * Horizontal bars on one scale, with a panel for each figure. Muster's bars stand out.
 *
 * @param rows by label, a value for each heading
 */
public record BarChart(List<String> headings, Map<String, List<Double>> rows) {
    private static final int LABEL_WIDTH = 260;
    private static final int PANEL_WIDTH = 280;
    private static final int LONGEST_BAR = 210;
    private static final int ROW_HEIGHT = 26;

    public String svg() {
        double max = rows.values().stream()
                .flatMap(List::stream)
                .mapToDouble(value -> value)
                .max()
                .orElseThrow();
        StringBuilder svg = new StringBuilder(Svg.begin(left(headings.size()), (rows.size() + 2) * ROW_HEIGHT));
        for (int panel = 0; panel < headings.size(); panel++) {
            svg.append(text(left(panel), ROW_HEIGHT, headings.get(panel)));
        }
        int baseline = ROW_HEIGHT;
        for (Map.Entry<String, List<Double>> row : rows.entrySet()) {
            baseline += ROW_HEIGHT;
            svg.append(text(10, baseline, row.getKey()));
            for (int panel = 0; panel < headings.size(); panel++) {
                double value = row.getValue().get(panel);
                int width = (int) Math.ceil(LONGEST_BAR * value / max);
                svg.append("<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"16\" fill=\"%s\"/>\n"
                        .formatted(left(panel), baseline - 13, width, Svg.color(row.getKey())));
                svg.append(text(left(panel) + width + 6, baseline, ResultTable.format(value)));
            }
        }
        return svg + Svg.END;
    }

    private static int left(int panel) {
        return LABEL_WIDTH + panel * PANEL_WIDTH;
    }
}
