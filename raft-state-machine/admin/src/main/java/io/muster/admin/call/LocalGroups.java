package io.muster.admin.call;

import io.muster.core.LeaderSnapshot;
import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.rpc.transport.ErrorDetails;
import io.muster.runtime.query.GroupObservation;
import io.muster.runtime.query.GroupQueries;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * How an admin call reads and changes a group once it has reached the group's leader. A refusal becomes gRPC's status. The futures
 * may complete on the shard's thread, so a caller moves long work to a thread of its own.
 */
public record LocalGroups(LocalNode node, LeaderCalls leaders) {
    /** The group need not exist. Fails with NO_LEADER if this node cannot confirm that it leads. */
    public CompletableFuture<LeaderSnapshot> snapshot(String groupId) {
        return snapshotIfLeader(groupId)
                .thenApply(found -> found.orElseThrow(() -> LeaderCalls.noLeader(leaders.shardOf(groupId))));
    }

    /** For a call that can do without the snapshot. */
    public CompletableFuture<Optional<LeaderSnapshot>> snapshotIfLeader(String groupId) {
        return queries(groupId).snapshot(groupId);
    }

    /** Fails unless the group exists. */
    public CompletableFuture<GroupObservation> observe(String groupId) {
        return queries(groupId).observe(groupId).thenApply(seen -> {
            requireDone(seen.inspection(), groupId);
            return seen;
        });
    }

    /** See {@link GroupQueries#watch}. */
    public Runnable watch(String groupId, Runnable changed) {
        return queries(groupId).watch(groupId, changed);
    }

    /** See {@link GroupQueries#absentGroupsWithConfigs}; looks in this group's shard. */
    public List<String> absentGroupsWithConfigs(String groupId, String idPrefix) {
        return queries(groupId).absentGroupsWithConfigs(idPrefix);
    }

    public CompletableFuture<Response> submit(Command command) {
        return leaders.shards().submit(command).thenApply(response -> requireDone(response, command.groupId()));
    }

    /** Returns the response, or throws its status if it is a refusal. */
    public static Response requireDone(Response response, String groupId) {
        return AdminErrors.requireDone(response, ErrorDetails.resource("group", groupId));
    }

    private GroupQueries queries(String groupId) {
        return node.leader(leaders.shardOf(groupId));
    }
}
