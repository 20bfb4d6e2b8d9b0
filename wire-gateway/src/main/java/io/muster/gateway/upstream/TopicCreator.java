package io.muster.gateway.upstream;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** Creates topics upstream. */
public interface TopicCreator {
    /** Upstream's CreateTopics response; completes exceptionally if there is none. */
    CompletableFuture<ApiMessage> create(CreateTopicsRequestData request);

    /** Whether it creates all internal topics, even for clients that may not. */
    default boolean replacesClients() {
        return false;
    }
}
