package io.muster.core;

import io.muster.core.claim.ClaimStatus;
import io.muster.core.value.TimerKey;
import java.util.Map;

/**
 * A group, and what only its leader's memory holds. Times are milliseconds since 1970.
 *
 * @param lastHeartbeatMillis by member id, for the members that have sent this leader one
 * @param dueMillis when each armed timer fires
 */
public record LeaderSnapshot(
        GroupSnapshot snapshot,
        ClaimStatus claim,
        Map<String, Long> lastHeartbeatMillis,
        Map<TimerKey, Long> dueMillis,
        long atMillis) {}
