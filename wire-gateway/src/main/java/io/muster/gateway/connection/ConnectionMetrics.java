package io.muster.gateway.connection;

import io.muster.gateway.message.KafkaRequest;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.util.AttributeKey;
import java.util.Objects;
import org.apache.kafka.common.protocol.ApiMessage;

/** Measures one client connection, on its event loop. Does nothing unless {@link GatewayMeters} watches the connection. */
interface ConnectionMetrics {
    AttributeKey<ConnectionMetrics> KEY = AttributeKey.valueOf(ConnectionMetrics.class, "metrics");
    ConnectionMetrics NONE = new ConnectionMetrics() {};

    /** How a request ended. */
    enum Outcome {
        /** Muster made the response, with or without the broker's help. */
        ANSWERED,
        /** The broker responded, or the request has no response. */
        PASSED,
        /** The gateway sent a substitute, because the broker was unreachable or the request had waited too long. */
        FALLBACK,
        /** The request got no response, and its connection was closed. */
        FAILED
    }

    static ConnectionMetrics of(Channel client) {
        return Objects.requireNonNullElse(client.attr(KEY).get(), NONE);
    }

    /** Counts a request and the time since its arrival. */
    default void onFinished(KafkaRequest request, Outcome outcome) {}

    /** Counts a request as {@link Outcome#ANSWERED}, and the error of a heartbeat. */
    default void onAnswered(KafkaRequest request, ApiMessage response) {}

    /** Counts a finished attempt to open the client's upstream connection. */
    default void onUpstreamConnected(ChannelFuture attempt) {}

    /** Counts bytes of a request or response that carries records. */
    default void onRecordBytes(int brokerId, int bytes) {}
}
