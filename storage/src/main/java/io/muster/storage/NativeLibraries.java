package io.muster.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a directory into which native libraries can be unpacked. Hardened hosts mount the temporary one noexec or read-only. */
public final class NativeLibraries {
    /** RocksDB's own setting. */
    static final String VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

    private NativeLibraries() {}

    /** The first that allows execution of: the directory in {@value #VARIABLE}, the temporary one, and the fallback. */
    public static Optional<Path> directory(Path fallback) {
        return candidates(fallback).stream()
                .filter(NativeLibraries::allowsExecution)
                .findFirst();
    }

    static List<Path> candidates(Path fallback) {
        return Stream.of(System.getenv(VARIABLE), System.getProperty("java.io.tmpdir"), fallback.toString())
                .filter(name -> name != null && !name.isEmpty())
                .map(name -> Path.of(name).toAbsolutePath())
                .toList();
    }

    private static boolean allowsExecution(Path directory) {
        try {
            Path probe = Files.createTempFile(directory, "muster-native-", null);
            try {
                return probe.toFile().setExecutable(true) && Files.isExecutable(probe);
            } finally {
                Files.delete(probe);
            }
        } catch (IOException e) {
            return false;
        }
    }
}
