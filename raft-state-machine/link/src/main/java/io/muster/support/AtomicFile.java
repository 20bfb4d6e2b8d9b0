package io.muster.support;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Replaces files so that a reader, or a start after a crash, finds the old content or the new one. */
public final class AtomicFile {
    private AtomicFile() {}

    /** Returns when the content is on the disk. It is written to {@code NAME.tmp} first, so one thread may write a file at a time. */
    public static void write(Path file, byte[] content) throws IOException {
        Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
        try (FileChannel out = FileChannel.open(unfinished, CREATE, TRUNCATE_EXISTING, WRITE)) {
            Channels.newOutputStream(out).write(content);
            out.force(true);
        }
        move(unfinished, file);
    }

    /** Renames a file or directory, and returns when both its old and its new parent are on the disk. */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        FileTrees.forceOne(to.toAbsolutePath().resolveSibling("."));
        FileTrees.forceOne(from.toAbsolutePath().resolveSibling("."));
    }
}
