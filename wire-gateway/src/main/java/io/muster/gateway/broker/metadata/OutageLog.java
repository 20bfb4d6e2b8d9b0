package io.muster.gateway.broker.metadata;

import io.muster.gateway.broker.UpstreamException;
import io.muster.session.ConnectedGateways;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.AuthenticationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs once that upstream is away, with the reason, and once that it is back. One thread. */
final class OutageLog {
    private static final Logger LOG = LoggerFactory.getLogger(OutageLog.class);

    private enum State {
        UNKNOWN,
        ANSWERING,
        AWAY,
        REFUSING
    }

    private final List<String> bootstrapServers;
    private State state = State.UNKNOWN;
    private long awaySinceNanos;
    private @Nullable UpstreamException failure;

    OutageLog(List<String> bootstrapServers) {
        this.bootstrapServers = bootstrapServers;
    }

    /** Notes why one broker did not answer during the current look. A refused login says more than a broker that is down. */
    void failed(UpstreamException cause) {
        if (failure == null || isRefusal(cause)) {
            failure = cause;
        }
    }

    /** Ends a look at the brokers. */
    void looked(boolean answered) {
        UpstreamException cause = failure;
        failure = null;
        if (answered) {
            answered();
        } else {
            unanswered(cause);
        }
    }

    private void answered() {
        if (state == State.UNKNOWN) {
            LOG.info("upstream answers");
        } else if (state != State.ANSWERING) {
            LOG.atInfo()
                    .addKeyValue("awaySeconds", TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - awaySinceNanos))
                    .log("upstream is back");
        }
        state = State.ANSWERING;
    }

    /** Brokers that come back and refuse the login get a second line: waiting will not end that outage. */
    private void unanswered(@Nullable UpstreamException cause) {
        State next = (cause != null && isRefusal(cause)) ? State.REFUSING : State.AWAY;
        if (state == next || state == State.REFUSING) {
            return;
        }
        if (state != State.AWAY) {
            awaySinceNanos = System.nanoTime();
        }
        state = next;
        LOG.atWarn()
                .addKeyValue("bootstrapServers", bootstrapServers)
                .addKeyValue("reason", cause == null ? "another cluster answers" : cause.getMessage())
                .log(ConnectedGateways.UPSTREAM_AWAY + "; the gateway keeps trying");
    }

    private static boolean isRefusal(UpstreamException cause) {
        return cause.getCause() instanceof AuthenticationException;
    }
}
