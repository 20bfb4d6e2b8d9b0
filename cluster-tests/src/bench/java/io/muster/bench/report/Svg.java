package io.muster.bench.report;

/** What the charts share. They have a background of their own, so they can be read on light and dark pages. */
final class Svg {
    static final String END = "</svg>\n";

    private Svg() {}

    static String begin(int width, int height) {
        return """
                <svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" font-family="sans-serif" font-size="13">
                <rect width="100%%" height="100%%" fill="white"/>
                """.formatted(width, height);
    }

    static boolean isMuster(String label) {
        return label.contains("Muster");
    }

    static String color(String label) {
        return isMuster(label) ? "#1f6feb" : "#9aa4af";
    }

    static String text(int x, int y, String words) {
        return "<text x=\"%d\" y=\"%d\">%s</text>\n".formatted(x, y, words);
    }

    /** @param anchor {@code start}, {@code middle} or {@code end} */
    static String text(int x, int y, String anchor, String color, String words) {
        return "<text x=\"%d\" y=\"%d\" text-anchor=\"%s\" fill=\"%s\">%s</text>\n"
                .formatted(x, y, anchor, color, words);
    }
}
