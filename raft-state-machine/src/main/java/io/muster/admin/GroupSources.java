package io.muster.admin;

import io.muster.cluster.ShardRouter;
import io.muster.core.message.GroupInspection;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.Wire;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.runtime.query.GroupObservation;
import io.muster.session.LocalShards;
import io.muster.wire.AdminGroupCodec;
import io.muster.wire.InspectionCodec;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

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
        return read(
                groupId,
                observation -> AdminGroupCodec.encode(observation)
                        .setShard(shardOf(groupId))
                        .setLeaderId(nodeId)
                        .build(),
                encoder);
    }

    /** As {@link #describe}, for the deprecated InspectGroup. */
    CompletableFuture<Wire.Inspection> inspect(String groupId, Executor encoder) {
        return read(
                groupId, observation -> InspectionCodec.encode((GroupInspection) observation.inspection()), encoder);
    }

    private <A> CompletableFuture<A> read(String groupId, Function<GroupObservation, A> encode, Executor encoder) {
        return node.leader(shardOf(groupId))
                .observe(groupId)
                .thenApplyAsync(
                        observation -> {
                            AdminErrors.requireDone(observation.inspection(), ErrorDetails.resource("group", groupId));
                            return encode.apply(observation);
                        },
                        encoder);
    }
}
