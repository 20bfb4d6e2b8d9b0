package io.muster.cli.client;

import io.grpc.Attributes;
import io.grpc.ClientTransportFilter;
import io.grpc.Status;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;

/** Distinguishes a failed handshake from a connection that broke later or behind the node, which gRPC reports with the same statuses. */
final class HandshakeTracker extends ClientTransportFilter {
    private volatile boolean completed;

    @Override
    public Attributes transportReady(Attributes attributes) {
        completed = true;
        return attributes;
    }

    boolean isCompleted() {
        return completed;
    }

    /** Whether a call failed because something accepted the connection, but did not complete a handshake. */
    boolean hasFailed(Status status) {
        return !completed
                && status.getCode() != Status.Code.DEADLINE_EXCEEDED
                && causes(status).noneMatch(HandshakeTracker::isFailedConnect);
    }

    static String tlsReason(Status status) {
        return causes(status)
                .filter(SSLHandshakeException.class::isInstance)
                .findFirst()
                .map(Throwable::getMessage)
                .orElse("the node does not use TLS, or refuses this certificate");
    }

    private static boolean isFailedConnect(Throwable cause) {
        return cause instanceof ConnectException
                || cause instanceof NoRouteToHostException
                || cause instanceof UnknownHostException
                || String.valueOf(cause.getMessage()).contains("unreachable");
    }

    private static Stream<Throwable> causes(Status status) {
        return Stream.iterate(status.getCause(), Objects::nonNull, Throwable::getCause);
    }
}
