package io.muster.gateway.broker;

import io.muster.gateway.upstream.UpstreamException;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/** A connection of Muster's own principal, for one request at a time. Confined to the thread of its {@link BrokerNetwork}. */
public interface BrokerConnection {
    /**
     * Sends a request in the newest version that the broker has. Fails with Kafka's {@code UnsupportedVersionException} if there is none.
     * Without a response in time it fails with {@link UpstreamException}, and the connection ends.
     *
     * <p>While the broker throttles the connection (KIP-219), the request waits and its timeout does not run. If that would take more
     * than ten seconds, it fails unsent with Kafka's {@code ThrottlingQuotaExceededException}, and the connection ends.
     */
    CompletableFuture<AbstractResponse> call(AbstractRequest.Builder<?> request, int timeoutMillis);

    /** False once it has ended for any reason. It must still be closed. */
    boolean isOpen();

    void close();

    /** Closes it, and makes later connections try the host's other addresses first. */
    void closeAsFailed();
}
