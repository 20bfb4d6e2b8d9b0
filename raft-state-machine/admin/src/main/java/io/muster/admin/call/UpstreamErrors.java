package io.muster.admin.call;

import io.muster.rpc.transport.ErrorDetails;
import io.muster.support.Futures;
import java.util.List;
import java.util.Objects;

/** The errors of a call that needs the brokers. */
public final class UpstreamErrors {
    private static final String NO_UPSTREAM = "NO_UPSTREAM";
    public static final String UPSTREAM_FAILED = "UPSTREAM_FAILED";

    private UpstreamErrors() {}

    public static boolean isUpstreamFailure(Throwable failure) {
        return List.of(NO_UPSTREAM, UPSTREAM_FAILED).contains(ErrorDetails.reasonOf(failure));
    }

    public static RuntimeException upstreamFailure(String what, Throwable cause) {
        return AdminErrors.refusal(UPSTREAM_FAILED, what + ": " + messageOf(cause));
    }

    public static RuntimeException noUpstream() {
        return AdminErrors.refusal(
                NO_UPSTREAM, "this node knows no brokers; set its upstream.bootstrapServers, or ask another node");
    }

    /** Why a request to the brokers failed. A timeout has no message of its own. */
    public static String messageOf(Throwable failure) {
        return Objects.requireNonNullElse(Futures.unwrap(failure).getMessage(), "the brokers did not answer in time");
    }
}
