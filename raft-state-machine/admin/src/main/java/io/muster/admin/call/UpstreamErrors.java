package io.muster.admin.call;

import io.grpc.Status;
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
        return failure(
                UPSTREAM_FAILED,
                what + ": "
                        + Objects.requireNonNullElse(
                                Futures.unwrap(cause).getMessage(), "the brokers did not answer in time"));
    }

    public static RuntimeException noUpstream() {
        return failure(
                NO_UPSTREAM, "this node knows no brokers; set its upstream.bootstrapServers, or ask another node");
    }

    public static RuntimeException failure(String reason, String message) {
        return ErrorDetails.error(Status.FAILED_PRECONDITION.withDescription(message), reason);
    }
}
