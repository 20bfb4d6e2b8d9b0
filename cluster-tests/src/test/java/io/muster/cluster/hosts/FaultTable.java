package io.muster.cluster.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Prints each outcome as soon as it is known, also to a file, and all of them at the end. Thread-safe. */
final class FaultTable {
    /** For a run that does not measure it: a Streams application on plain Kafka stalls until just after a fault of 90 s. */
    private static final Duration ASSUMED_KAFKA_STALL = Duration.ofSeconds(105);

    private final Path file;
    private final Duration slack;
    private final List<FaultOutcome> outcomes = new ArrayList<>();
    private final List<String> aborted = new ArrayList<>();

    FaultTable(Path file, Duration slack) {
        this.file = file;
        this.slack = slack;
        print(FaultOutcome.HEADER);
    }

    synchronized void add(FaultOutcome outcome) {
        outcomes.add(outcome);
        printRow(outcome);
        print("    " + outcome.target());
        outcome.findings().forEach(text -> print("    doctor: " + text));
        outcome.alerts().forEach(text -> print("    alert: " + text));
        failures(outcome).forEach(text -> print("    FAILED: " + text));
    }

    synchronized void abort(FaultCase row, Throwable cause) {
        LoggerFactory.getLogger(FaultTable.class).error("{} was aborted", row, cause);
        aborted.add(row + ": " + cause);
        print(row + " ABORTED: " + cause);
    }

    /** Returns all failures. */
    synchronized List<String> finish() {
        print("\n" + FaultOutcome.HEADER);
        outcomes.forEach(this::printRow);
        return Stream.concat(
                        aborted.stream(),
                        outcomes.stream()
                                .flatMap(
                                        outcome -> failures(outcome).stream().map(text -> outcome.row() + ": " + text)))
                .toList();
    }

    private List<String> failures(FaultOutcome outcome) {
        Duration kafkaStall = outcomes.stream()
                .filter(each -> each.row().equals(new FaultCase(HostFault.VANISH_BROKER, ClientRoute.KAFKA)))
                .flatMap(each -> each.stalls().values().stream())
                .max(Comparator.naturalOrder())
                .orElse(ASSUMED_KAFKA_STALL);
        return outcome.failures(kafkaStall, slack);
    }

    private void printRow(FaultOutcome outcome) {
        print(outcome.tableRow(failures(outcome).isEmpty()));
    }

    private void print(String line) {
        System.out.println(line);
        try {
            Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
