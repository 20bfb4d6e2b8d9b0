package io.muster.server.config.yaml;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps the values of variables out of messages, whichever code wrote them: a message shows the variable in its value's place. */
public final class HiddenValues {
    private static final String CUT = "...";

    private final List<Hidden> values = new ArrayList<>();

    private record Hidden(String path, String written, String value) {}

    /** Notes that what is written at a key stands for the value, and returns the value. */
    public String add(String path, String written, String value) {
        if (!written.equals(value)) {
            // A message may quote a single entry of a list, or the value as a path, which has no doubled slashes.
            Stream.concat(Stream.of(value, value.replaceAll("/+(?=/|\\z)", "")), Stream.of(value.split(",", -1)))
                    .map(String::strip)
                    .filter(part -> !part.isEmpty() && !written.contains(part))
                    .forEach(part -> values.add(new Hidden(path, written, part)));
        }
        return value;
    }

    /** @param quotable the paths of the keys that the message may quote; the 1 of another key must not vanish from a range */
    String hideIn(String message, Predicate<String> quotable) {
        List<Hidden> longestFirst = values.stream()
                .filter(each -> quotable.test(each.path()))
                .sorted(Comparator.comparingInt(each -> -each.value().length()))
                .toList();
        StringBuilder shown = new StringBuilder();
        Matcher wordPart = Pattern.compile("(?<=\\w)\\.?\\w|(?<=\\w\\.)\\w")
                .matcher(message)
                .useTransparentBounds(true);
        Predicate<Integer> insideWord =
                index -> wordPart.region(index, message.length()).lookingAt();
        for (int at = 0; at < message.length(); ) {
            int end = at;
            for (int i = 0; i < longestFirst.size() && end == at && !insideWord.test(at); i++) {
                end = endOf(longestFirst.get(i).value(), message, at, insideWord);
                shown.append(end > at ? longestFirst.get(i).written() : "");
            }
            if (end == at) {
                shown.append(message.charAt(end++));
            }
            at = end;
        }
        return shown.toString();
    }

    /** Where the value ends that the message quotes from this index on, whole or cut short; the same index if it does not. */
    private static int endOf(String value, String message, int start, Predicate<Integer> insideWord) {
        if (message.regionMatches(true, start, value, 0, value.length())) {
            // A hint may add a unit to a number.
            boolean ends = value.matches("\\d{4,}") || !insideWord.test(start + value.length());
            return ends ? start + value.length() : start;
        }
        for (int cut = message.lastIndexOf(CUT); cut > start; cut = message.lastIndexOf(CUT, cut - 1)) {
            if (message.regionMatches(true, start, value, 0, cut - start)) {
                return cut + CUT.length();
            }
        }
        return start;
    }
}
