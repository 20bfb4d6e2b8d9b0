package io.muster.gateway.broker.metadata;

import io.muster.gateway.upstream.UpstreamException;
import io.muster.session.GatewayWarning;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs once that the brokers are unreachable, with the reason, and once that they are back. One thread. */
final class OutageLog {
    private static final Logger LOG = LoggerFactory.getLogger(OutageLog.class);

    private enum State {
        UNKNOWN,
        REACHABLE,
        UNREACHABLE,
        LOGIN_REFUSED
    }

    private final List<String> bootstrapServers;
    private State state = State.UNKNOWN;
    private long awaySinceNanos;
    private @Nullable UpstreamException failure;

    OutageLog(List<String> bootstrapServers) {
        this.bootstrapServers = bootstrapServers;
    }

    /** Notes why one broker did not answer during the current refresh. A refused login says more than a broker that is down. */
    void onFailure(UpstreamException cause) {
        if (failure == null || UpstreamException.isRefusedLogin(cause)) {
            failure = cause;
        }
    }

    /** Ends a refresh of the brokers. */
    void onRefreshEnded(boolean answered) {
        UpstreamException cause = failure;
        failure = null;
        if (answered) {
            onReachable();
        } else {
            onUnreachable(cause);
        }
    }

    private void onReachable() {
        if (state == State.UNKNOWN) {
            LOG.info("upstream answers");
        } else if (state != State.REACHABLE) {
            LOG.atInfo()
                    .addKeyValue("awaySeconds", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - awaySinceNanos))
                    .log("upstream is back");
        }
        state = State.REACHABLE;
    }

    /** Brokers that come back and refuse the login get a second line: waiting will not end that outage. */
    private void onUnreachable(@Nullable UpstreamException cause) {
        State next =
                (cause != null && UpstreamException.isRefusedLogin(cause)) ? State.LOGIN_REFUSED : State.UNREACHABLE;
        if (state == next || state == State.LOGIN_REFUSED) {
            return;
        }
        if (state != State.UNREACHABLE) {
            awaySinceNanos = System.nanoTime();
        }
        state = next;
        LOG.atWarn()
                .addKeyValue("bootstrapServers", bootstrapServers)
                .addKeyValue("reason", cause == null ? "another cluster answers" : cause.getMessage())
                .log(GatewayWarning.UPSTREAM_UNREACHABLE.text() + "; the gateway keeps trying");
    }
}
