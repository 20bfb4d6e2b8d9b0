package io.muster.runtime.query;

import java.util.List;
import java.util.Optional;

/**
 * What keeps a shard on this node from serving its groups, or soon may.
 *
 * @param failingGroups the groups with an exception in the last minute, ordered by id
 * @param stateBytes what the groups are charged; 0 unless this node leads
 */
public record ShardHealth(
        Optional<StuckThread> stuckThread,
        List<FailingGroup> failingGroups,
        Optional<OverdueTopics> overdueTopics,
        long stateBytes,
        long budgetBytes) {
    public static final ShardHealth GOOD = new ShardHealth(Optional.empty(), List.of(), Optional.empty(), 0, 0);

    public ShardHealth {
        failingGroups = List.copyOf(failingGroups);
    }

    /** @param groupId the group that the thread is deciding on; empty if it is stuck in other work */
    public record StuckThread(String groupId) {}

    /** @param exception the class of the last one. Its message may hold clients' data, and is only logged */
    public record FailingGroup(String groupId, long failures, String exception) {}

    /**
     * Watched topics that no gateway has reported in time.
     *
     * @param topic one of them
     * @param groupId a group that needs that topic
     */
    public record OverdueTopics(int count, String topic, String groupId) {}
}
