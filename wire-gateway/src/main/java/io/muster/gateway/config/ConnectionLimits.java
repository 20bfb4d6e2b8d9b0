package io.muster.gateway.config;

import io.muster.core.limit.MessageSizeLimits;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Resource limits for a gateway's clients.
 *
 * @param requestBytes the maximum request size; at least 1024
 * @param groupRequestBytes the maximum size of a request that Muster answers itself; from 1024 up to the cluster's limit
 * @param inFlight the number of unanswered requests at which a connection stops being read; at least 1
 * @param requestMemoryBytes the memory for incomplete requests across all connections; at least {@code requestBytes}
 * @param replyMemoryBytes the memory for unread replies across all connections; at least 1 MB
 * @param connections how many connections may be open
 */
public record ConnectionLimits(
        int requestBytes,
        int groupRequestBytes,
        int inFlight,
        long requestMemoryBytes,
        long replyMemoryBytes,
        OpenConnections connections,
        Timeouts timeouts) {
    private static final int MIN_BYTES = 1024;
    private static final int MB = 1024 * 1024;

    /** Kafka's default {@code socket.request.max.bytes}. */
    private static final int KAFKA_REQUEST_BYTES = 100 * MB;

    /** The share of the process's memory for each direction. */
    private static final int MEMORY_SHARE = 8;

    public ConnectionLimits {
        require(requestBytes >= MIN_BYTES, "the largest request must be 1024 bytes or more");
        require(groupRequestBytes >= MIN_BYTES, "the largest group request must be 1024 bytes or more");
        require(
                groupRequestBytes <= MessageSizeLimits.DEFAULT.clientRequestBytes(),
                "the largest group request must be " + MessageSizeLimits.DEFAULT.clientRequestBytes()
                        + " bytes or less");
        require(inFlight >= 1, "at least one request must be allowed in flight");
        require(requestMemoryBytes >= requestBytes, "the memory for requests must hold the largest request");
        require(replyMemoryBytes >= MB, "the memory for replies must be 1 MB or more");
    }

    /**
     * Connections beyond these numbers are closed at once.
     *
     * @param total over all ports of the gateway
     * @param perAddress from one IP address
     */
    public record OpenConnections(int total, int perAddress) {}

    /**
     * All are positive.
     *
     * @param firstRequest time from a connection to the end of its first request
     * @param request time from the first to the last byte of a request
     * @param idle time without a request or a reply after which a connection is closed
     * @param drain time in which a stopping gateway ends its connections between requests
     * @param staleAfter the longest pause of the gateway that requests outlast, and the age up to which those of a closed connection are
     *     carried out
     */
    public record Timeouts(
            Duration firstRequest, Duration request, Duration idle, Duration drain, Duration staleAfter) {
        public Timeouts {
            require(
                    Stream.of(firstRequest, request, idle, drain, staleAfter).allMatch(time -> time.toMillis() > 0),
                    "no time may be 0");
        }
    }

    /** Kafka's limits for requests and idle connections, and an eighth of the JVM's memory for each direction. */
    public static ConnectionLimits defaults() {
        long share = Runtime.getRuntime().maxMemory() / MEMORY_SHARE;
        return new ConnectionLimits(
                KAFKA_REQUEST_BYTES,
                MessageSizeLimits.DEFAULT.clientRequestBytes(),
                200,
                Math.max(share, KAFKA_REQUEST_BYTES),
                Math.max(share, 16 * MB),
                new OpenConnections(20_000, 15_000),
                new Timeouts(
                        Duration.ofSeconds(30),
                        Duration.ofSeconds(30),
                        Duration.ofMinutes(10),
                        Duration.ofSeconds(6),
                        Duration.ofSeconds(2)));
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
