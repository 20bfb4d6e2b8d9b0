package io.muster.testing;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Tells a wait that ran out, which a busy machine can explain, from a wrong result, which it cannot. */
public final class Timeouts {
    /** Causes may form a cycle. */
    private static final int MAX_CAUSES = 100;

    private Timeouts() {}

    /** Whether a wait ran out, no assertion failed, and nothing else went wrong while the test cleaned up. */
    public static boolean isOnlyCauseOf(Throwable failure) {
        List<Throwable> causes = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .toList();
        return causes.stream().anyMatch(Timeouts::isTimeout)
                && causes.stream().noneMatch(Timeouts::isAssertion)
                && causes.stream()
                        .flatMap(cause -> Stream.of(cause.getSuppressed()))
                        .allMatch(other ->
                                (other instanceof InterruptedException && !isAssertion(other)) || isOnlyCauseOf(other));
    }

    /** By name, because the JDK, Awaitility, Kafka, Netty and gRPC each have their own, and not every module has them all. */
    private static boolean isTimeout(Throwable thrown) {
        return thrown.getClass().getName().endsWith("TimeoutException")
                || thrown.toString().startsWith("io.grpc.StatusRuntimeException: DEADLINE_EXCEEDED");
    }

    /** A wait with {@code untilAsserted} is an assertion, even if its time ended while it was being evaluated. */
    private static boolean isAssertion(Throwable thrown) {
        return thrown instanceof Error
                || Stream.of(thrown.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("untilAsserted"));
    }
}
