package io.muster.cluster.hosts;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * A line of the file {@code events}, which all clients append to.
 *
 * @param key a client, or for a flow a client and a partition
 * @param detail for a flow, the offset or the number of the record; each partition carries 0, 1, 2 and so on
 */
record ClientEvent(long millis, Kind kind, String key, String detail) {
    enum Kind {
        /** The brokers have acknowledged a record of the consumers' input, which does not pass Muster. */
        FED(3),
        SENT(3),
        /** A record of the producer was read back from the brokers. */
        STORED(3),
        JAVA_READ(9),
        LIBRDKAFKA_READ(9),
        /** A committed result of a Streams application was read from the brokers. */
        COUNTED(9),
        /** An offset has changed at the brokers. */
        COMMITTED(27),
        /** librdkafka was told that its commit of this offset has succeeded. */
        COMMIT_ACKNOWLEDGED(0),
        /** A producer has stopped, and the detail is the number of its records per partition. */
        FLUSHED(0),
        GROUP_BEGUN(0),
        GROUP_COMMITTED(0),
        SESSION_LOST(0),
        SEND_FAILED(0),
        DIED(0),
        WRONG_COUNT(0);

        /** How many keys must keep advancing. */
        final int flows;

        Kind(int flows) {
            this.flows = flows;
        }
    }

    static void append(Path directory, Kind kind, String key, Object detail) {
        String line = System.currentTimeMillis() + " " + kind + " " + key + " " + detail;
        try {
            Files.writeString(directory.resolve("events"), line.replace('\n', ' ') + "\n", StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<ClientEvent> readAll(Path directory) throws IOException {
        String text = Files.readString(directory.resolve("events"));
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> line.split(" ", 4))
                .map(words -> new ClientEvent(Long.parseLong(words[0]), Kind.valueOf(words[1]), words[2], words[3]))
                .toList();
    }

    long number() {
        return Long.parseLong(detail);
    }
}
