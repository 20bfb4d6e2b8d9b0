package io.muster.rpc;

import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.runtime.ShardRouter;
import io.muster.session.LocalShards;
import io.muster.wire.AdminGroupCodec;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Where a node reads groups: at its own shards' leaders, or at other nodes. */
record GroupSources(String nodeId, LocalShards shards, LocalNode node, AdminPeers peers) {
    int shardOf(String groupId) {
        return new ShardRouter(shards.count()).shardOf(groupId);
    }

    /**
     * Reads a group whose shard this node leads.
     *
     * @param encoder takes the encoding off the shard's thread
     */
    CompletableFuture<AdminWire.GroupDetails> describe(String groupId, Executor encoder) {
        int shard = shardOf(groupId);
        return node.leader(shard)
                .observe(groupId)
                .thenApplyAsync(
                        observation -> {
                            AdminErrors.requireDone(observation.inspection(), ErrorDetails.resource("group", groupId));
                            return AdminGroupCodec.encode(observation)
                                    .setShard(shard)
                                    .setLeaderId(nodeId)
                                    .build();
                        },
                        encoder);
    }
}
