package io.muster.gateway.connection;

import io.muster.gateway.channel.CloseReason;
import io.muster.gateway.message.MalformedRequestException;
import io.muster.gateway.proxy.BrokerSilentException;
import io.netty.channel.Channel;
import io.netty.handler.codec.CorruptedFrameException;
import java.io.IOException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes one client's connection, and notes why. Used on the client's event loop only.
 *
 * @param host the client's host, for the log
 */
record ConnectionCloser(Channel channel, String host) {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionCloser.class);

    void close(CloseReason reason) {
        reason.close(channel);
    }

    /** Whether the client's remaining input must be ignored. */
    boolean isClosed() {
        return !channel.isOpen();
    }

    /** Closes the connection after a network or framing error. */
    void onNetworkError(Throwable cause) {
        CloseReason reason =
                cause instanceof CorruptedFrameException ? CloseReason.INVALID_FRAME_SIZE : CloseReason.NETWORK_ERROR;
        reason.close(channel, cause);
    }

    /** Closes the connection after a malformed request, as Kafka does. */
    void onMalformed(MalformedRequestException request) {
        CloseReason.INVALID_REQUEST.close(channel, request);
    }

    /** Closes the connection because an external failure left a request unanswered. */
    void onUnanswered(ApiKeys api, Throwable reason) {
        CloseReason.REQUEST_FAILED.close(channel, new IOException(api.name + ": " + reason.getMessage(), reason));
    }

    /** Closes the connection because upstream will not answer a request. */
    void onUpstreamLost(IOException cause) {
        CloseReason reason =
                cause instanceof BrokerSilentException ? CloseReason.UPSTREAM_SILENT : CloseReason.UPSTREAM_CLOSED;
        reason.close(channel, cause);
    }

    /** Closes the connection for a defect of the gateway. */
    void onDefect(ApiKeys api, Throwable defect) {
        if (isClosed()) {
            LOG.atError()
                    .addKeyValue("client", host)
                    .addKeyValue("api", api)
                    .setCause(defect)
                    .log("a request of a closed connection could not be handled");
        } else {
            CloseReason.INTERNAL_ERROR.close(
                    channel, new IllegalStateException(api.name + " could not be handled", defect));
        }
    }

    /** Runs a step of handling a request; if it throws, the connection is closed. */
    void guard(ApiKeys api, Runnable step) {
        assert channel.eventLoop().inEventLoop();

        try {
            step.run();
        } catch (RuntimeException e) {
            onDefect(api, e);
        }
    }
}
