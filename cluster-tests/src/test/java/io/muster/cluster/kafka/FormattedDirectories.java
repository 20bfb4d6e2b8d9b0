package io.muster.cluster.kafka;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** Kafka's storage tool needs a JVM, so it formats only the first data directory of each kind. The others are copies. Thread-safe. */
final class FormattedDirectories {
    private static final Path META = Path.of("meta.properties");
    private static final Map<Kind, Map<Path, byte[]>> FILES = new ConcurrentHashMap<>();

    /** All that a new directory depends on, apart from its ids. */
    private record Kind(KafkaVersion version, Map<String, Integer> features, boolean voter) {}

    private FormattedDirectories() {}

    /** @param storageTool formats this directory */
    static void create(KafkaSetup setup, int brokerId, Path directory, Runnable storageTool) {
        Kind kind = new Kind(setup.version(), setup.features(), brokerId < setup.voters());
        Map<Path, byte[]> files = FILES.computeIfAbsent(kind, first -> {
            storageTool.run();
            return read(directory);
        });
        try {
            for (Map.Entry<Path, byte[]> file : files.entrySet()) {
                Path copy = directory.resolve(file.getKey());
                Files.createDirectories(copy.getParent());
                Files.write(copy, file.getValue());
            }
            String meta = new String(files.get(META), StandardCharsets.UTF_8)
                    .replaceFirst("node\\.id=.*", "node.id=" + brokerId)
                    .replaceFirst("directory\\.id=.*", "directory.id=" + Uuid.randomUuid());
            Files.writeString(directory.resolve(META), meta);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<Path, byte[]> read(Path directory) {
        try (Stream<Path> paths = Files.walk(directory)) {
            Map<Path, byte[]> files = new HashMap<>();
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                files.put(directory.relativize(file), Files.readAllBytes(file));
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
