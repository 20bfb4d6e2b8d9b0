package io.muster.raft.files;

import io.muster.capacity.ShardSizes;
import io.muster.support.FileTrees;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

/** Measures the files of a shard. Whatever disappears meanwhile counts as 0. */
public final class ShardFiles {
    private ShardFiles() {}

    /** Lists the directories of the log, the store and each snapshot. */
    public static ShardSizes sizes(ShardDirectories directories) {
        Set<Object> counted = new HashSet<>();
        long storeBytes = uncountedBytes(directories.store().toFile(), counted);
        long snapshotBytes = uncountedBytes(directories.snapshots().path().toFile(), counted);
        return new ShardSizes(FileTrees.bytesIn(directories.log()), snapshotBytes, storeBytes);
    }

    /** Snapshots consist of hard links, so each file is counted under its first name only. */
    private static long uncountedBytes(File tree, Set<Object> counted) {
        File[] entries = tree.listFiles();
        if (entries != null) {
            return Stream.of(entries)
                    .mapToLong(entry -> uncountedBytes(entry, counted))
                    .sum();
        }
        try {
            BasicFileAttributes file = Files.readAttributes(tree.toPath(), BasicFileAttributes.class);
            return file.fileKey() == null || counted.add(file.fileKey()) ? file.size() : 0;
        } catch (IOException gone) {
            return 0;
        }
    }
}
