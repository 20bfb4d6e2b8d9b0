package io.muster.server;

import io.muster.backup.BackupException;
import io.muster.node.data.DataFormat;
import io.muster.node.data.Restore;
import io.muster.node.data.StartException;
import io.muster.server.config.MusterConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Restores a backup into a node's data directory under the lock that a server would take. */
public final class NodeRestore {
    private NodeRestore() {}

    /**
     * See {@link Restore#run}.
     *
     * @throws StartException also if a process uses the directory
     */
    @SuppressWarnings("try") // the lock is only held
    public static Restore.Outcome run(Path file, MusterConfig config, boolean changesShards)
            throws IOException, StartException {
        Path directory = config.node().dataDirectory();
        if (!config.node().has(MusterConfig.Role.COORDINATOR)) {
            throw new BackupException("node " + config.node().id() + " is only a gateway: restore on a coordinator");
        }
        requireOwner(directory);
        if (new DataFormat(config.membership()).needsMigration()) {
            throw new BackupException(
                    directory + " holds a node's data in format 1: move it away, and restore into an empty directory");
        }
        try (PidFile lock = PidFile.lock(directory)) {
            return Restore.run(file, config.membership(), changesShards);
        }
    }

    /** @throws BackupException if root would write into another user's directory */
    static void requireOwner(Path directory) throws IOException {
        String owner = Files.getOwner(directory).getName();
        if (System.getProperty("user.name").equals("root") && !owner.equals("root")) {
            throw new BackupException(
                    directory + " belongs to " + owner + ", who could not write root's files: run this as that user");
        }
    }
}
