package io.muster.admin.check;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Undoes the escapes that logs, web pages and source code add to a text, without knowing which of them did. Prefixes, quotes and other
 * fields stay, and the parser skips them. A name that looks like an escape changes too, but alike wherever it is printed.
 */
final class DescriptionText {
    /** Each pass undoes at least one layer, and any number of layers that only add backslashes. */
    private static final int MAX_PASSES = 8;

    /** Container runtimes cut a line into parts of 16 kB. In the CRI's format, P marks all but the last. */
    private static final Pattern CRI_PART = Pattern.compile("(?m)^\\S++ std(?:out|err) (?:P (.*+)\\R|F )");

    /** What joins two of Docker's parts, two Java literals or two folded lines of YAML. */
    private static final Pattern SEAM = Pattern.compile(String.join(
            "|",
            "\", ?\"stream\": ?\"std(?:out|err)\".{0,500}\\R\\{\"log\": ?\"",
            "\"\\s*+\\+\\s*+\"",
            "\\\\\\R\\h*+\\\\(?= )"));

    /** Colours, HTML's markup, a byte order mark, and the zeros of UTF-16 without one. */
    private static final Pattern INVISIBLE = Pattern.compile(String.join(
            "|",
            "(?:\\e|(?<!\\\\)\\\\++(?:e|033|x1[bB]))\\[[0-9;]*+[mK]",
            "</?(?:span|code|pre)(?: [^<>]*+)?>",
            "[\\x00\\uFEFF]"));

    /** A backslash before a word stays, as in a Windows path. If it was a line break, the parser does without. */
    private static final Pattern ESCAPE = Pattern.compile(String.join(
            "|",
            "\\\\++(?:u\\p{XDigit}{4}|[nrt][a-z]?)?",
            "&(?:#x\\p{XDigit}{1,4}|#[0-9]{1,4}|amp|lt|gt|quot|apos|nbsp);",
            "<br ?/?>|\\r\\n?|[\\u2028\\u00A0]"));

    private DescriptionText() {}

    /** The result is never longer than the text. */
    static String unwrap(String text) {
        String inner = text;
        String outer = "";
        for (int pass = 0; pass < MAX_PASSES && !inner.equals(outer); pass++) {
            outer = inner;
            inner = INVISIBLE.matcher(inner).replaceAll("");
            inner = CRI_PART.matcher(inner).replaceAll("$1");
            inner = SEAM.matcher(inner).replaceAll("");
            inner = ESCAPE.matcher(inner).replaceAll(escape -> Matcher.quoteReplacement(meaning(escape.group())));
        }
        return inner;
    }

    private static String meaning(String escape) {
        String code = escape.substring(escape.lastIndexOf('\\') + 1);
        if (code.startsWith("u")) {
            return Character.toString(Integer.parseInt(code.substring(1), 16));
        }
        if (code.startsWith("&#")) {
            String digits = code.replaceAll("[&#x;]", "");
            return Character.toString(Integer.parseInt(digits, code.contains("x") ? 16 : 10));
        }
        if (code.length() == 2 && Character.isLetter(code.charAt(0))) {
            return "\\" + code;
        }
        return switch (code) {
            case "" -> "";
            case "&amp;" -> "&";
            case "&lt;" -> "<";
            case "&gt;" -> ">";
            case "&quot;" -> "\"";
            case "&apos;" -> "'";
            case "t", "&nbsp;", "\u00A0" -> " ";
            default -> "\n";
        };
    }
}
