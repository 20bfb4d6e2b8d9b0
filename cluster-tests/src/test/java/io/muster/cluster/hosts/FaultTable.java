package io.muster.cluster.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Prints each outcome as soon as it is known, also to a file, and all of them at the end. Thread-safe. */
final class FaultTable {
    private final Path file;
    private final List<FaultOutcome> outcomes = new ArrayList<>();
    private final List<String> aborted = new ArrayList<>();

    FaultTable(Path file) {
        this.file = file;
        print(FaultOutcome.HEADER);
    }

    synchronized void add(FaultOutcome outcome) {
        outcomes.add(outcome);
        print(outcome.tableRow());
        print("    " + outcome.target());
        outcome.findings().forEach(text -> print("    doctor: " + text));
        outcome.alerts().forEach(text -> print("    alert: " + text));
        outcome.failures().forEach(text -> print("    FAILED: " + text));
    }

    synchronized void abort(FaultCase row, Throwable cause) {
        LoggerFactory.getLogger(FaultTable.class).error("{} was aborted", row, cause);
        aborted.add(row + ": " + cause);
        print(row + " ABORTED: " + cause);
    }

    /** Returns all failures. */
    synchronized List<String> finish() {
        print("\n" + FaultOutcome.HEADER);
        outcomes.forEach(outcome -> print(outcome.tableRow()));
        return Stream.concat(
                        aborted.stream(),
                        outcomes.stream()
                                .flatMap(outcome ->
                                        outcome.failures().stream().map(text -> outcome.row() + ": " + text)))
                .toList();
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
