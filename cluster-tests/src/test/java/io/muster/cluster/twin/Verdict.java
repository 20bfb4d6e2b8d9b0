package io.muster.cluster.twin;

import io.muster.cluster.twin.Fact.Kind;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the twins of one group. Each harm to Muster's needs a {@link Cause}, the same harm to Kafka's, or a {@link Difference}. */
final class Verdict {
    /** By chance, a hand-over takes up to two heartbeat intervals of 5 s, and librdkafka waits up to 10 s before it reconnects. */
    static final long CHANCE_MILLIS = 20_000;

    static final String AS_ON_KAFKA = "as on Kafka";

    private static final String UNEXPLAINED = "UNEXPLAINED";
    private static final int MAX_FACTS = 40;
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss.S").withZone(ZoneId.systemDefault());

    private final String group;
    private final ClientKind client;
    private final TwinJournal kafka;
    private final TwinJournal muster;
    private final List<Harm> onKafka;
    private final List<Harm> onMuster;

    Verdict(String group, ClientKind client, TwinJournal kafka, TwinJournal muster) {
        this.group = group;
        this.client = client;
        this.kafka = kafka;
        this.muster = muster;
        this.onKafka = Harm.allIn(kafka);
        this.onMuster = Harm.allIn(muster);
    }

    List<Harm> unexplained() {
        return onMuster.stream()
                .filter(this::matters)
                .filter(harm -> reason(harm).equals(UNEXPLAINED))
                .toList();
    }

    List<Suspect> harmsOnKafka() {
        return onKafka.stream()
                .filter(this::matters)
                .map(harm -> new Suspect(harm, kafka, client))
                .toList();
    }

    List<Suspect> excused() {
        return onMuster.stream()
                .filter(this::matters)
                .filter(harm -> !reason(harm).equals(UNEXPLAINED))
                .map(harm -> new Suspect(harm, muster, client))
                .toList();
    }

    /** A life waits only for Muster's twins, so Kafka's may not have come to the records that it would repeat or miss. */
    boolean isStillAheadOfKafka(Harm harm) {
        return (harm.type() == Harm.Type.REPEATED || harm.type() == Harm.Type.MISSED)
                && onKafka.stream()
                        .filter(other -> other.type() == Harm.Type.STALL
                                && other.partition().equals(harm.partition()))
                        .anyMatch(stall -> stall.toMillis() == kafka.endMillis()
                                && stall.toMillis() - stall.fromMillis() > Suspect.SOON_MILLIS);
    }

    private boolean matters(Harm harm) {
        return harm.type() != Harm.Type.STALL || harm.amount() > CHANCE_MILLIS;
    }

    String reason(Harm harm) {
        return cause(harm, muster)
                .or(() -> onKafka.stream()
                        .filter(other -> isAlike(harm, other))
                        .findAny()
                        .map(other -> AS_ON_KAFKA))
                .or(() -> Stream.of(Difference.values())
                        .filter(each -> each.explains(new Suspect(harm, muster, client)))
                        .findFirst()
                        .map(Difference::name))
                .orElse(UNEXPLAINED);
    }

    private Optional<String> cause(Harm harm, TwinJournal journal) {
        return Stream.of(Cause.values())
                .filter(each -> each.explains(new Suspect(harm, journal, client)))
                .findFirst()
                .map(Cause::name);
    }

    private boolean isAlike(Harm harm, Harm other) {
        if (harm.type() != other.type() || !harm.name().equals(other.name())) {
            return false;
        }
        return harm.type() == Harm.Type.STALL
                ? harm.amount() <= other.amount() + CHANCE_MILLIS
                        && harm.fromMillis() <= other.toMillis()
                        && other.fromMillis() <= harm.toMillis()
                : Math.abs(harm.toMillis() - other.toMillis()) <= CHANCE_MILLIS
                        && cause(other, kafka).isEmpty();
    }

    /** What each side felt. Harms of one kind and reason share a line, which shows the first of them. */
    @Override
    public String toString() {
        return group + (unexplained().isEmpty() ? "" : " IS WORSE ON MUSTER") + "\n"
                + report("Kafka", kafka, onKafka, harm -> cause(harm, kafka).orElse("Kafka's own"))
                + report("Muster", muster, onMuster, this::reason)
                + unexplained().stream().limit(1).map(this::factsAround).collect(Collectors.joining());
    }

    /** A failed run's journals may be out of reach, as in CI. Of the records that were read, it has only the harmed one. */
    private String factsAround(Harm harm) {
        return muster.of(Fact.Kind.values()).stream()
                .filter(fact -> fact.kind() != Fact.Kind.WRITTEN && fact.concerns(harm.partition()))
                .filter(fact -> fact.kind() != Fact.Kind.READ || fact.offset() == harm.amount())
                .filter(fact -> harm.fromMillis() - Suspect.SOON_MILLIS / 2 <= fact.millis()
                        && fact.millis() <= harm.toMillis() + Suspect.SOON_MILLIS / 2)
                .limit(MAX_FACTS)
                .map(fact -> "      %s %s%n".formatted(TIME.format(Instant.ofEpochMilli(fact.millis())), fact))
                .collect(Collectors.joining());
    }

    private String report(String side, TwinJournal journal, List<Harm> harms, Function<Harm, String> reason) {
        long stall = harms.stream()
                .filter(harm -> harm.type() == Harm.Type.STALL)
                .mapToLong(Harm::amount)
                .max()
                .orElse(0);
        StringBuilder text = new StringBuilder("  %-6s read %d records, longest stall %d s%n"
                .formatted(side, journal.of(Kind.READ).size(), stall / 1000));
        harms.stream()
                .filter(this::matters)
                .collect(Collectors.groupingBy(
                        harm -> List.of(harm.type(), harm.name(), reason.apply(harm)),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .forEach((key, alike) -> {
                    Harm first = alike.get(0);
                    text.append("    %s %dx %s (%s) %s %.200s%n"
                            .formatted(
                                    TIME.format(Instant.ofEpochMilli(first.toMillis())),
                                    alike.size(),
                                    first.type(),
                                    key.get(2),
                                    first.partition(),
                                    first.detail()));
                });
        return text.toString();
    }
}
