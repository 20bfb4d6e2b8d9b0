package io.muster.cli.groups.steering;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.OptionalLong;

/** Reads times as Kafka's tool takes them and as logs print them. */
final class SeekTimes {
    private SeekTimes() {}

    /** Milliseconds since 1970. A shorter number is refused: as epoch seconds or 20260301, it would replay the whole topic. */
    static OptionalLong parse(String given) {
        String text = given.strip();
        if (text.matches("0|[0-9]{13}")) {
            return OptionalLong.of(Long.parseLong(text));
        }
        String iso = text.replaceFirst("^(\\d{4}-\\d\\d-\\d\\d)$", "$1T00:00")
                .replaceFirst("^(\\d{4}-\\d\\d-\\d\\d) ", "$1T")
                .replace(',', '.')
                .replaceFirst(" ?(UTC|GMT|Z)$", "Z")
                .replaceFirst(" ?([+-]\\d\\d)$", "$1:00")
                .replaceFirst(" ?([+-]\\d\\d):?(\\d\\d)$", "$1:$2");
        try {
            TemporalAccessor parsed =
                    DateTimeFormatter.ISO_DATE_TIME.parseBest(iso, OffsetDateTime::from, LocalDateTime::from);
            OffsetDateTime zoned =
                    parsed instanceof LocalDateTime local ? local.atOffset(ZoneOffset.UTC) : (OffsetDateTime) parsed;
            return OptionalLong.of(zoned.toInstant().toEpochMilli());
        } catch (DateTimeException | ArithmeticException e) {
            return OptionalLong.empty();
        }
    }
}
