package io.muster.cluster.hosts;

import io.muster.cluster.hosts.ClientEvent.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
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

    /** The kinds whose stalls are measured. */
    static final List<Kind> MEASURED = List.of(
            Kind.SENT, Kind.JAVA_READ, Kind.LIBRDKAFKA_READ, Kind.COUNTED, Kind.COMMITTED, Kind.GROUP_COMMITTED);

    static Map<Kind, Duration> stallsOf(ClientLedger ledger, Instant from, Instant to) {
        Map<Kind, Duration> stalls = new EnumMap<>(Kind.class);
        MEASURED.forEach(kind -> stalls.put(
                kind,
                kind == Kind.GROUP_COMMITTED ? ledger.slowestNewGroup(from) : ledger.longestStall(kind, from, to)));
        return stalls;
    }

    List<String> failures() {
        List<String> failures = new ArrayList<>(violations);
        Set<Kind> promised = row.promised();
        Stream.of(Kind.SESSION_LOST, Kind.SEND_FAILED, Kind.DIED)
                .filter(promised::contains)
                .forEach(kind -> ledger.of(kind).stream().limit(5).forEach(event -> failures.add(event.toString())));
        if (promised.contains(Kind.SESSION_LOST) && readTwice() > 0) {
            failures.add("records were read twice");
        }
        failures.addAll(diagnosisFailures());
        return failures;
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

    String tableRow() {
        List<Object> cells = new ArrayList<>(List.of(row));
        stalls.values().forEach(stall -> cells.add(seconds(stall)));
        Stream.of(Kind.SESSION_LOST, Kind.SEND_FAILED, Kind.DIED)
                .forEach(kind -> cells.add(ledger.of(kind).size()));
        cells.add(readTwice());
        cells.add((failures().isEmpty() ? "ok" : "FAILED")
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
