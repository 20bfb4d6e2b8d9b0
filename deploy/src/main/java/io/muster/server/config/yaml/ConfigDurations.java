package io.muster.server.config.yaml;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads durations as the configuration file and the commands' options write them. */
public final class ConfigDurations {
    private static final Pattern PART = Pattern.compile("(\\d{1,9}(\\.\\d{1,9})?)\\h*([a-z]+)\\h*");
    private static final Duration LONGEST = Duration.ofDays(999_999_999);
    private static final List<Unit> UNITS = List.of(
            new Unit(Duration.ofDays(7), Set.of("w", "week", "weeks")),
            new Unit(Duration.ofDays(1), Set.of("d", "day", "days")),
            new Unit(Duration.ofHours(1), Set.of("h", "hr", "hrs", "hour", "hours")),
            new Unit(Duration.ofMinutes(1), Set.of("m", "min", "mins", "minute", "minutes")),
            new Unit(Duration.ofSeconds(1), Set.of("s", "sec", "secs", "second", "seconds")),
            new Unit(Duration.ofMillis(1), Set.of("ms", "msec", "msecs", "millis", "millisecond", "milliseconds")));

    private record Unit(Duration length, Set<String> names) {}

    private ConfigDurations() {}

    /**
     * Reads {@code 500ms}, {@code 45 s}, {@code 10min}, {@code 1.5h}, {@code 1m30s} and ISO 8601's {@code PT45S}, in any case. Empty unless
     * the text is a whole number of milliseconds. Only 0 needs no unit.
     */
    public static Optional<Duration> parse(String text) {
        String plain = text.strip().toLowerCase(Locale.ROOT);
        if (plain.equals("0")) {
            return Optional.of(Duration.ZERO);
        }
        return (plain.startsWith("p") ? iso(plain) : sumOfParts(plain))
                .filter(given -> !given.isNegative() && given.compareTo(LONGEST) <= 0)
                .filter(given -> given.equals(Duration.ofMillis(given.toMillis())));
    }

    private static Optional<Duration> iso(String text) {
        try {
            return Optional.of(Duration.parse(text));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Each unit comes at most once, and the larger ones come first. */
    private static Optional<Duration> sumOfParts(String text) {
        Matcher part = PART.matcher(text);
        BigDecimal millis = BigDecimal.ZERO;
        for (Unit unit : UNITS) {
            // In 1.000ms the dot is more likely to group thousands than to begin a fraction.
            if (part.lookingAt()
                    && unit.names().contains(part.group(3))
                    && (part.group(2) == null || unit.length().toMillis() > 1)) {
                millis = millis.add(new BigDecimal(part.group(1))
                        .multiply(BigDecimal.valueOf(unit.length().toMillis())));
                part.region(part.end(), text.length());
            }
        }
        return text.isEmpty() || part.regionStart() < text.length()
                ? Optional.empty()
                : ConfigScalars.whole(millis).map(whole -> Duration.ofMillis(whole.longValueExact()));
    }
}
