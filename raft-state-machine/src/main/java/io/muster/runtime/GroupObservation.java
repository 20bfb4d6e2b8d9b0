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
        Response inspection, ClaimStatus claim, Map<String, Long> lastHeartbeatMillis, long atMillis) {}
