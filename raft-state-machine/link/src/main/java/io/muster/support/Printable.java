package io.muster.support;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Removes control characters, also those above ASCII such as U+009B, line separators, and the marks that reorder text. */
public final class Printable {
    private static final String CONTROLS = "\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}";
    private static final Pattern CONTROL = Pattern.compile("[" + CONTROLS + "]");
    private static final Pattern CONTROL_BUT_NEWLINE = Pattern.compile("(?!\\r?\\n)[" + CONTROLS + "]");

    private Printable() {}

    /** A value or a single line, with a question mark for each such character. */
    public static String line(String text) {
        return isPlainAscii(text) ? text : CONTROL.matcher(text).replaceAll("?");
    }

    /** Far cheaper than the pattern, which a shard's thread would run on each value of each history entry that it logs. */
    private static boolean isPlainAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) < ' ' || text.charAt(i) > '~') {
                return false;
            }
        }
        return true;
    }

    /** Like {@link #line}, but keeps the line breaks. It is the last guard of an output whose values have passed {@link #line}. */
    public static String lines(String text) {
        return CONTROL_BUT_NEWLINE.matcher(text).replaceAll("?");
    }

    /** The same JSON value with each such character escaped. JSON writers escape only those below U+0020. */
    public static String json(String json) {
        return CONTROL_BUT_NEWLINE.matcher(json).replaceAll(found -> Matcher.quoteReplacement(escaped(found.group())));
    }

    private static String escaped(String character) {
        return character.chars().mapToObj(unit -> "\\u%04X".formatted(unit)).collect(Collectors.joining());
    }
}
