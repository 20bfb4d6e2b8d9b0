package io.muster.runtime.query;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** What operators can read from a shard's leader. Thread-safe and non-blocking. */
public interface GroupQueries {
    /** The groups that the query selects, by id; completes exceptionally if this node does not lead, or cannot read its store. */
    CompletableFuture<List<GroupSummary>> listGroups(GroupSelection selection);

    /** Inspects a group, and adds what only the leader's memory holds. */
    CompletableFuture<GroupObservation> observe(String groupId);

    /** Reads a group, which need not exist, for work on another thread; empty if this node cannot confirm that it leads. */
    CompletableFuture<Optional<LeaderSnapshot>> snapshot(String groupId);

    /**
     * Calls {@code changed} whenever the group may have changed here, in this and later leaderships.
     *
     * @param changed runs on the shard's thread, so it must return at once
     * @return ends the watch
     */
    Runnable watch(String groupId, Runnable changed);
}
