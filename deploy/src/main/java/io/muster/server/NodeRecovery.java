package io.muster.server;

import io.muster.codec.value.UnknownRecordException;
import io.muster.node.data.DataFormat;
import io.muster.node.data.QuorumRecovery;
import io.muster.node.data.StartException;
import io.muster.server.config.MusterConfig;
import io.muster.storage.StoreException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Runs a {@link QuorumRecovery} under the lock that a server would take. */
public final class NodeRecovery {
    private NodeRecovery() {}

    /**
     * What a recovery keeps and gives up.
     *
     * @param runningNodes the lost nodes that still accept connections
     * @param incarnation of the recovered cluster; empty if nothing was changed
     * @param oldData where the node's former data is; empty if nothing was changed
     */
    public record Report(
            List<QuorumRecovery.Shard> shards,
            List<String> lostNodes,
            List<String> runningNodes,
            String incarnation,
            String oldData) {
        public boolean isCarriedOut() {
            return !incarnation.isEmpty();
        }
    }

    /**
     * @param confirmed false for a dry run
     * @throws StartException if the directory is in use, cannot be recovered, or another node runs; the message is one line
     */
    @SuppressWarnings("try") // the lock is only held
    public static Report run(MusterConfig config, boolean confirmed) throws StartException {
        Path directory = config.node().dataDirectory();
        if (!config.node().has(MusterConfig.Role.COORDINATOR)) {
            throw new StartException("node " + config.node().id() + " is only a gateway: recover a coordinator", null);
        }
        try {
            NodeRestore.requireOwner(directory);
            new DataFormat(config.membership()).requireCurrent();
            try (PidFile lock = PidFile.lock(directory);
                    QuorumRecovery recovery = QuorumRecovery.prepare(config.membership())) {
                return run(recovery, confirmed);
            }
        } catch (IOException | UncheckedIOException | StoreException | UnknownRecordException e) {
            throw new StartException(directory + " was not recovered: " + e.getMessage(), e);
        }
    }

    private static Report run(QuorumRecovery recovery, boolean confirmed) throws IOException, StartException {
        List<String> running = recovery.runningNodes();
        if (!confirmed) {
            return new Report(recovery.shards(), recovery.lostNodes(), running, "", "");
        }
        if (!running.isEmpty()) {
            throw new StartException(
                    "other nodes still accept connections (" + String.join(", ", running)
                            + "): if the quorum is really lost, stop them first",
                    null);
        }
        Path oldData = recovery.run();
        return new Report(recovery.shards(), recovery.lostNodes(), running, recovery.incarnation(), oldData.toString());
    }
}
