package io.muster.storage;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;

/** RocksDB's native library, which its jar holds and which is loaded from a file. */
final class RocksLibrary {
    @GuardedBy("RocksLibrary.class")
    private static boolean loaded;

    private RocksLibrary() {}

    /**
     * Loads the library once and deletes its file immediately. RocksDB deletes it only on a clean exit.
     *
     * @param fallback where to unpack it if the temporary directory allows no execution
     * @throws StoreException if the file cannot be written or loaded
     */
    static synchronized void load(Path fallback) {
        if (loaded) {
            return;
        }
        Path parent = NativeLibraries.directory(fallback)
                .orElseThrow(() -> new StoreException(
                        "RocksDB's native library needs a writable directory that is not mounted noexec, and none of "
                                + NativeLibraries.candidates(fallback) + " is one; name one in "
                                + NativeLibraries.VARIABLE));
        try {
            Path directory = Files.createTempDirectory(parent, "muster-rocksdb-");
            try {
                NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
            } finally {
                delete(directory);
            }
        } catch (IOException | UnsatisfiedLinkError e) {
            throw new StoreException(
                    "RocksDB's native library cannot be loaded from " + parent + ": " + e.getMessage(), e);
        }
        RocksDB.loadLibrary();
        loaded = true;
    }

    private static void delete(Path directory) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }
}
