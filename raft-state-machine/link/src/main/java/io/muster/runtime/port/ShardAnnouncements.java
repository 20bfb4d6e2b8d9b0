package io.muster.runtime.port;

import io.muster.core.value.member.ShardTime;
import java.util.SortedSet;

/** What the leader of a shard announces to all gateways. Calls come on the shard's thread and must return at once. */
public interface ShardAnnouncements {
    /** All groups of the shard, when this node begins to lead it. */
    void ownedAtStart(int shard, long term, SortedSet<String> groupIds);

    /** A group was created or deleted. */
    void ownedChanged(int shard, String groupId, boolean exists);

    /** A connection by which a member commits is recorded with this time: connections that are opened from now on are newer. */
    void connectionRecorded(ShardTime time);

    /** The responses that gateways repeat to this group's members may no longer hold. */
    default void recallLeases(String groupId) {}
}
