package io.muster.runtime;

import io.muster.core.state.MemberConnections;
import io.muster.core.value.member.ShardTime;
import io.muster.runtime.log.AppliedGroups;
import io.muster.runtime.log.GroupBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;

/**
 * Prepares a shard for its raise to {@code FeatureLevel.FLOOR}. Leaders below that level did not record every connection with a commit in
 * flight, so no commit may count as routine until its group is fenced. The log keeps that, because the next leader would not know of the raise.
 */
final class InheritedCommits {
    /** So few that an entry holds them whatever their ids. */
    private static final int GROUPS_PER_ENTRY = 32;

    private InheritedCommits() {}

    /** Completes on the shard's thread, with whether every group is known to have the record. No group may be loaded yet. */
    static CompletableFuture<Boolean> requireFences(AppliedGroups groups, Proposals proposals) {
        List<String> groupIds = new ArrayList<>();
        groups.forEachId(groupIds::add);
        CompletableFuture<Boolean> written = CompletableFuture.completedFuture(true);
        for (List<String> some : groupIds.stream()
                .gather(Gatherers.windowFixed(GROUPS_PER_ENTRY))
                .toList()) {
            written = written.thenCompose(applied ->
                    applied ? proposals.write(batches(groups, some)) : CompletableFuture.completedFuture(false));
        }
        return written;
    }

    private static List<GroupBatch> batches(AppliedGroups groups, List<String> groupIds) {
        return groupIds.stream()
                .map(id -> new GroupBatch(
                        id, groups.token(id), List.of(MemberConnections.unrecordedCommits(true, ShardTime.NONE))))
                .toList();
    }
}
