package io.muster.raft.files;

import io.muster.support.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The directory of a shard's live store. It is replaced as a whole: a crash at any moment leaves the old store or the new one, once
 * {@link #recover()} has finished the renames.
 */
public final class StoreDirectory {
    private static final String TABLE = ".sst";

    private final Path path;
    private final Path unfinished;
    private final Path replaced;

    public StoreDirectory(Path path) {
        this.path = path;
        this.unfinished = path.resolveSibling(path.getFileName() + ".unfinished");
        this.replaced = path.resolveSibling(path.getFileName() + ".replaced");
    }

    public Path path() {
        return path;
    }

    /** Finishes an interrupted replacement. The new store counts once the old one has been renamed. */
    public void recover() throws IOException {
        if (!Files.exists(path) && Files.exists(replaced) && Files.exists(unfinished)) {
            Files.move(unfinished, path);
        }
        FileTrees.delete(unfinished);
        FileTrees.delete(replaced);
    }

    /** Makes a snapshot the store. The store must not be open. */
    public void install(Path snapshot) throws IOException {
        recover();
        prepare(snapshot);
        if (Files.exists(path)) {
            Files.move(path, replaced);
        }
        Files.move(unfinished, path);
        FileTrees.force(path);
        FileTrees.delete(replaced);
    }

    /** Tables never change and are shared with the snapshot; everything else is copied. */
    private void prepare(Path snapshot) throws IOException {
        FileTrees.force(snapshot); // a snapshot from the leader may still be in memory only
        Files.createDirectories(unfinished);
        for (Path file : SnapshotDirectory.filesOf(snapshot)) {
            Path copy = unfinished.resolve(file.getFileName());
            if (file.toString().endsWith(TABLE)) {
                Files.createLink(copy, file);
            } else {
                Files.copy(file, copy);
            }
        }
        FileTrees.force(unfinished);
    }
}
