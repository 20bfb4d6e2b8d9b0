package io.muster.raft;

import io.muster.cluster.KnownNodes;
import io.muster.cluster.NodeDirectory;
import io.muster.raft.apply.FatalHandler;
import io.muster.raft.config.RaftConfig;
import io.muster.raft.config.RaftMember;
import io.muster.raft.files.NodesFile;
import io.muster.raft.files.StoreFactory;
import java.io.IOException;

/** Starts Raft servers without the rest of a node. Each keeps the directory of nodes in its data directory. */
public final class StandaloneNodes {
    private StandaloneNodes() {}

    public static RatisNode start(RaftConfig config, FatalHandler fatalHandler) throws IOException {
        return start(config, StoreFactory.rocksDb(config.memory()), Long.MAX_VALUE, fatalHandler);
    }

    public static RatisNode start(RaftConfig config, StoreFactory stores, long logLimitBytes, FatalHandler fatalHandler)
            throws IOException {
        NodesFile file = new NodesFile(config.self().directory());
        NodeDirectory first =
                file.read().orElse(RaftMember.directoryOf(config.cluster().members()));
        return RatisNode.start(
                config, new KnownNodes(first, () -> "", file::write), stores, logLimitBytes, fatalHandler);
    }
}
