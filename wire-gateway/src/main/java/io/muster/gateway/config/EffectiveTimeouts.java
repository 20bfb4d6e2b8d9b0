package io.muster.gateway.config;

import io.muster.core.value.CoordinatorConfig;
import java.time.Duration;

/**
 * The timeouts of one connection.
 *
 * @param lateAfter how long a decided heartbeat may wait for the replies before it
 * @param request how long after its arrival a request waits for earlier ones and is tried again
 * @param heartbeat how long a heartbeat waits for earlier requests
 * @param silence how long a reply waits for a silent broker
 * @param finishWithin see {@link GatewayConfig.ShortTimeouts#finishWithin}
 */
public record EffectiveTimeouts(
        Duration lateAfter, Duration request, Duration heartbeat, Duration silence, Duration finishWithin) {
    /**
     * The configured timeouts, capped so that members keep their sessions.
     *
     * @param defaults the cluster's defaults
     */
    public static EffectiveTimeouts of(GatewayConfig.RequestTimeouts configured, CoordinatorConfig defaults) {
        return new EffectiveTimeouts(
                configured.lateAfter(),
                MemberWaitLimits.ofRequests(defaults, configured.request()),
                MemberWaitLimits.ofHeartbeats(defaults),
                configured.silence().orElseGet(() -> MemberWaitLimits.withSilentBrokers(defaults)),
                configured.finishWithin());
    }
}
