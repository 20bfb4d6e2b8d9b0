package io.muster.cluster.hosts;

import io.muster.cluster.hosts.ClientEvent.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What clients and the operator saw of one fault, and whether that keeps Muster's promise.
 *
 * @param stalls each includes the usual interval: 1 s between records, and 5 s between commits
 * @param readyAfter of a node that has moved
 */
record FaultOutcome(
        FaultCase row,
        FaultTarget target,
        ClientLedger ledger,
        Map<Kind, Duration> stalls,
        Optional<Duration> readyAfter,
        List<String> findings,
        List<String> alerts,
        List<String> violations) {
    private static final String COLUMNS = "%-33s %5s %5s %10s %7s %7s %9s | %13s %12s %4s %10s  %s";
    static final String HEADER = COLUMNS.formatted(
            "longest stall in seconds",
            "sends",
            "Java",
            "librdkafka",
            "Streams",
            "commits",
            "new group",
            "lost sessions",
            "failed sends",
            "died",
            "read twice",
            "result");

    private static final Duration BRIEF_STALL = Duration.ofSeconds(15);
    private static final Duration BALANCER_STALL = Duration.ofSeconds(10);
    private static final Duration RETURN_LIMIT = Duration.ofSeconds(30);

    /** librdkafka's request timeout or two of Java's, and an attempt to connect. */
    private static final Duration ONE_CLIENT_STALL = Duration.ofSeconds(75);

    /** The timeouts of Streams' four clients. An old address never answers again, whereas the broker's return cuts Kafka's stall short. */
    private static final Duration ALL_CLIENTS_STALL = Duration.ofMinutes(3);

    /** A new member may wait that long for its assignment, also without a fault. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);

    static Map<Kind, Duration> stallsOf(ClientLedger ledger, Instant from, Instant to) {
        Map<Kind, Duration> stalls = new EnumMap<>(Kind.class);
        Stream.of(Kind.SENT, Kind.JAVA_READ, Kind.LIBRDKAFKA_READ, Kind.COUNTED, Kind.COMMITTED)
                .forEach(kind -> stalls.put(kind, ledger.longestStall(kind, from, to)));
        stalls.put(Kind.GROUP_COMMITTED, ledger.slowestNewGroup(from));
        return stalls;
    }

    /**
     * @param kafkaStall the longest stall that a vanished broker causes without Muster
     * @param slack is added to each time limit
     */
    List<String> failures(Duration kafkaStall, Duration slack) {
        List<String> failures = new ArrayList<>(violations);
        Set<Kind> promised = switch (row.fault().promise) {
            case BRIEF_STALL, LIKE_KAFKA -> EnumSet.allOf(Kind.class);
            case RECORDS_FLOW -> EnumSet.of(Kind.SENT, Kind.SEND_FAILED);
            case SAFETY -> EnumSet.noneOf(Kind.class);
        };
        Stream.of(Kind.SESSION_LOST, Kind.SEND_FAILED, Kind.DIED)
                .filter(promised::contains)
                .forEach(kind -> ledger.of(kind).stream().limit(5).forEach(event -> failures.add(event.toString())));
        if (promised.contains(Kind.SESSION_LOST) && readTwice() > 0) {
            failures.add("records were read twice");
        }
        stalls.forEach((kind, stall) -> {
            Duration limit = stallLimit(kind, kafkaStall)
                    .plus(slack)
                    .plus(kind == Kind.GROUP_COMMITTED ? HEARTBEAT_INTERVAL : Duration.ZERO);
            if (promised.contains(kind) && stall.compareTo(limit) > 0) {
                failures.add("%s stalled for more than %s s".formatted(kind, seconds(limit)));
            }
        });
        readyAfter
                .filter(time -> time.compareTo(RETURN_LIMIT.plus(slack)) > 0)
                .ifPresent(time -> failures.add("the node was not ready in time"));
        failures.addAll(diagnosisFailures());
        return failures;
    }

    private Duration stallLimit(Kind kind, Duration kafkaStall) {
        if (row.fault().promise != HostFault.Promise.LIKE_KAFKA && row.fault() != HostFault.TWO_VANISH) {
            return BRIEF_STALL;
        }
        if (row.route() == ClientRoute.BALANCER) {
            return BALANCER_STALL;
        }
        // The clients of a Streams application wait one after the other, and its commits are among those measured.
        if (kind != Kind.COUNTED && kind != Kind.COMMITTED) {
            return ONE_CLIENT_STALL;
        }
        return row.fault().movesNode() ? ALL_CLIENTS_STALL : kafkaStall;
    }

    private List<String> diagnosisFailures() {
        List<String> failures = new ArrayList<>();
        List<String> culprits = row.fault().culprits(target);
        Predicate<String> namesCulprit =
                text -> culprits.stream().anyMatch(host -> text.contains(host) || text.contains(Lab.nodeId(host)));
        if (!culprits.isEmpty() && findings.stream().noneMatch(namesCulprit)) {
            failures.add("the doctor names none of " + culprits);
        }
        if (!culprits.isEmpty() && alerts.stream().noneMatch(namesCulprit)) {
            failures.add("no alert names one of " + culprits);
        }
        if (culprits.isEmpty()
                && row.fault() != HostFault.VANISH_BROKER
                && findings.stream().anyMatch(text -> text.startsWith("problem"))) {
            failures.add("the doctor finds a problem in a sound cluster");
        }
        if (findings.stream().anyMatch(text -> text.contains("null"))) {
            failures.add("the doctor prints null");
        }
        return failures;
    }

    String tableRow(boolean passed) {
        List<Object> cells = new ArrayList<>(List.of(row));
        stalls.values().forEach(stall -> cells.add(seconds(stall)));
        Stream.of(Kind.SESSION_LOST, Kind.SEND_FAILED, Kind.DIED)
                .forEach(kind -> cells.add(ledger.of(kind).size()));
        cells.add(readTwice());
        cells.add((passed ? "ok" : "FAILED")
                + readyAfter
                        .map(time -> ", waited " + seconds(time) + " s for the node")
                        .orElse(""));
        return COLUMNS.formatted(cells.toArray());
    }

    private long readTwice() {
        return ledger.duplicates(Kind.JAVA_READ) + ledger.duplicates(Kind.LIBRDKAFKA_READ);
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f", time.toMillis() / 1000.0);
    }
}
