package io.muster.runtime;

import io.muster.core.ClaimStatus;
import io.muster.core.Response;
import java.util.Map;

/**
 * A group as its leader saw it. Times are milliseconds since 1970.
 *
 * @param inspection a {@link io.muster.core.GroupInspection}, or a refusal
 * @param lastHeartbeatMillis by member id, for the members that this leader has heard
 */
public record GroupObservation(
        Response inspection, ClaimStatus claim, Map<String, Long> lastHeartbeatMillis, long atMillis) {
    /** On the shard's thread. */
    static GroupObservation of(String groupId, Response inspection, ShardParts parts) {
        return new GroupObservation(
                inspection,
                parts.mailboxes().find(groupId).map(GroupMailbox::claimStatus).orElse(ClaimStatus.NONE),
                parts.timers().lastHeartbeats(groupId),
                parts.ports().clock().wallMillis());
    }
}
