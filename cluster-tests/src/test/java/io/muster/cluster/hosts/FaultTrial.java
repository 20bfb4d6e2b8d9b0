package io.muster.cluster.hosts;

import io.muster.cluster.hosts.ClientEvent.Kind;
import io.muster.cluster.hosts.ClientPlan.Step;
import io.muster.cluster.kafka.ChildProcess;
import io.muster.cluster.kit.Librdkafka;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.apache.kafka.common.utils.Utils;

/** One fault, with clients of its own: those of an earlier fault would not have returned to the node that it struck. */
final class FaultTrial {
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(90);
    private static final Duration DOCTOR_TIME = Duration.ofSeconds(15);

    /** Longer than a session, and well below the 120 s after which a producer gives its records up. */
    private static final Duration MAX_STALL = Duration.ofSeconds(60);

    /** Of 3 partitions, each in 1 or 3 flows: those whose leader, and whose group's coordinator, are behind the other two gateways. */
    private static final Map<Kind, Integer> BESIDE_A_CUT =
            Map.of(Kind.SENT, 2, Kind.JAVA_READ, 4, Kind.LIBRDKAFKA_READ, 4);

    private final Lab lab;
    private final FaultCase row;
    private final Path directory;
    private final ClientPlan plan;
    private final OperatorView operator;
    private final List<String> violations = new ArrayList<>();

    FaultTrial(Lab lab, FaultCase row, Path directory) throws IOException {
        this.lab = lab;
        this.row = row;
        this.directory = Files.createDirectories(directory);
        this.plan = new ClientPlan(directory);
        this.operator = new OperatorView(lab, directory);
        Files.createFile(directory.resolve("events"));
    }

    FaultOutcome run(Duration length) throws Exception {
        note("waiting for the nodes");
        lab.serve(row.route());
        note("starting the clients");
        try (ChildProcess java = startJava();
                ChildProcess librdkafka = startLibrdkafka(java)) {
            FaultOutcome outcome = measure(row.onlyWarns() ? Collections.min(List.of(length, MAX_STALL)) : length);
            plan.announce(Step.CLOSE);
            Waits.holdsWithin(Duration.ofSeconds(5), () -> !java.isAlive() && !librdkafka.isAlive());
            return outcome;
        } finally {
            Utils.delete(directory.resolve("state").toFile());
            note("done");
        }
    }

    private ChildProcess startJava() {
        return lab.network.startJava(
                Lab.CLIENTS,
                directory.resolve("java.log"),
                System.getProperty("hosts.clientLog", "INFO"),
                List.of(
                        DefaultClients.class.getName(),
                        directory.toString(),
                        row.route().name(),
                        lab.caFile()));
    }

    private ChildProcess startLibrdkafka(ChildProcess java) {
        Waits.require("the clients start, see " + java.log(), Lab.START_LIMIT, () -> plan.reached(Step.TOPICS_CREATED));
        List<String> command = new ArrayList<>(List.of(
                Librdkafka.require(),
                "src/test/resources/hosts/consumers.py",
                directory.toString(),
                plan.name("in"),
                String.join(",", plan.groups("librdkafka")),
                "bootstrap.servers=" + row.route().bootstrap,
                "debug=cgrp,broker"));
        if (row.route() != ClientRoute.KAFKA) {
            command.addAll(List.of("security.protocol=SSL", "ssl.ca.location=" + lab.caFile()));
        }
        return ChildProcess.startScript(
                "librdkafka", directory.resolve("librdkafka.log"), lab.network.on(Lab.CLIENTS, command));
    }

    private FaultOutcome measure(Duration length) throws Exception {
        List<String> earlierFindings = operator.doctor("doctor-before.txt");
        Waits.require(
                "all clients work, see " + directory,
                Lab.START_LIMIT,
                () -> ledger().allFlowSince(Instant.now().minusSeconds(8)));
        note("all clients work");
        FaultTarget target = FaultTarget.choose(lab, row.fault());
        operator.scrape();

        note("the fault begins: " + target);
        Instant begin = Instant.now();
        row.fault().begin(lab, target, plan);
        Optional<Duration> readyAfter = row.fault().movesNode() ? Optional.of(awaitReturn(begin)) : Optional.empty();
        List<String> findings = new ArrayList<>(observeUntil(begin.plus(length)));
        findings.removeAll(earlierFindings);
        awaitProgressSince(begin.plus(length));
        if (row.onlyWarns()) {
            checkThatOthersStay(begin.plus(length));
        }
        Instant end = recover();

        plan.announce(Step.STOP_PRODUCING);
        List<String> alerts = operator.alerts();
        Waits.holdsWithin(RECOVERY_LIMIT, () -> ledger().outstanding().isEmpty());
        ClientLedger ledger = ledger();
        violations.addAll(ledger.outstanding());
        violations.addAll(ledger.violations(row.fault()));
        return new FaultOutcome(
                row,
                target,
                ledger,
                FaultOutcome.stallsOf(ledger, begin, end),
                readyAfter,
                findings,
                alerts,
                violations);
    }

    private Duration awaitReturn(Instant begin) {
        Waits.holdsWithin(RECOVERY_LIMIT, lab::isReady);
        return Duration.between(begin, Instant.now());
    }

    /** Scrapes the nodes, and returns what the doctor finds towards the end. */
    private List<String> observeUntil(Instant end) throws Exception {
        FutureTask<List<String>> doctor = new FutureTask<>(() -> {
            Waits.until(end.minus(DOCTOR_TIME));
            return operator.doctor("doctor.txt");
        });
        new Thread(doctor, "doctor").start();
        Instant next = Instant.now();
        while (next.isBefore(end) || !doctor.isDone()) {
            next = next.plus(OperatorView.SCRAPE_INTERVAL);
            Waits.until(next);
            operator.scrape();
        }
        return doctor.get();
    }

    /** Keeps the fault in place until the clients have gone on in spite of it. A client that is trapped never does. */
    private void awaitProgressSince(Instant time) throws IOException {
        if (!Waits.holdsWithin(RECOVERY_LIMIT, () -> stoppedSince(time).isEmpty())) {
            violations.add(stoppedSince(time) + " stood still for as long as the fault lasted");
        }
    }

    private List<Kind> stoppedSince(Instant time) throws IOException {
        ClientLedger ledger = ledger();
        return FaultOutcome.MEASURED.stream()
                .filter(row.promised()::contains)
                .filter(kind -> !ledger.flowsSince(kind, time))
                .toList();
    }

    /** Each gateway is still advertised for its broker, and the flows that do not need the one that is cut off go on. */
    private void checkThatOthersStay(Instant time) throws IOException {
        if (!Waits.holdsWithin(RECOVERY_LIMIT, () -> flowBesideTheCutSince(time))) {
            violations.add("clients stood still that do not need the gateway that is cut off");
        }
        if (ledger().flowsSince(Kind.SENT, time)) {
            violations.add("one address has moved a broker to another gateway");
        }
    }

    private boolean flowBesideTheCutSince(Instant time) throws IOException {
        ClientLedger ledger = ledger();
        return BESIDE_A_CUT.entrySet().stream()
                .allMatch(flows -> ledger.advancedSince(flows.getKey(), time) >= flows.getValue());
    }

    /** Ends the fault, and returns the time at which all was well again. */
    private Instant recover() throws IOException {
        lab.repair(row.fault().movesNode());
        note("the fault has ended");
        Instant repaired = Instant.now();
        if (!Waits.holdsWithin(RECOVERY_LIMIT, () -> ledger().allFlowSince(repaired) && lab.isReady())) {
            violations.add(lab.isReady() ? "the clients did not recover" : "a node did not become ready again");
        }
        note("stopping the producers");
        return Instant.now();
    }

    private ClientLedger ledger() throws IOException {
        return new ClientLedger(ClientEvent.readAll(directory));
    }

    private void note(String text) throws IOException {
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        Files.writeString(
                directory.resolve("timeline.txt"),
                now + " " + now.toEpochMilli() + " " + text + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
