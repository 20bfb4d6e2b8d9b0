package io.muster.runtime.query;

import io.muster.core.claim.ClaimStatus;
import io.muster.core.message.Response;
import java.util.Map;

/**
 * A group as its leader saw it. Times are milliseconds since 1970.
 *
 * @param inspection a {@link io.muster.core.message.GroupInspection}, or a refusal
 * @param lastHeartbeatMillis by member id, for the members that have sent this leader one
 */
public record GroupObservation(
        Response inspection, ClaimStatus claim, Map<String, Long> lastHeartbeatMillis, long atMillis) {}
