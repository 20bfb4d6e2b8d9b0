package io.muster.cluster.deploys;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;

/** What one run of an instance did, in a file, so that it can be read from another process and after a kill. */
record Journal(Path file) {
    enum Kind {
        /** A task began to work on a partition. */
        OPENED,
        CLOSED,
        /** The client has a new state. */
        STATE,
        FAILED,
        KILLED
    }

    record Event(Instant time, Kind kind, String detail) {}

    void write(Kind kind, String detail) {
        String line = Instant.now() + " " + kind + " " + detail.replace('\n', ' ') + "\n";
        try {
            Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Event> read() {
        try {
            String text = Files.exists(file) ? Files.readString(file) : "";
            return text.substring(0, text.lastIndexOf('\n') + 1)
                    .lines()
                    .map(line -> line.split(" ", 3))
                    .map(words -> new Event(Instant.parse(words[0]), Kind.valueOf(words[1]), words[2]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The details of all events of this kind, oldest first. */
    List<String> read(Kind kind) {
        return read().stream()
                .filter(event -> event.kind() == kind)
                .map(Event::detail)
                .toList();
    }
}
