package io.muster.gateway.kafka.offsets;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** The upstream connection of one client. */
public interface ClientUpstream {
    /**
     * Sends a request at once, after all that was sent before it, under the client's own client id.
     *
     * @return the answer, or exceptionally if the connection broke: upstream may or may not have acted then
     */
    CompletableFuture<ApiMessage> call(ApiKeys api, short version, ApiMessage request);

    /** The same for an answer that may be large. {@code decoder} decodes it, unless too many answers are waiting for that. */
    default CompletableFuture<ApiMessage> call(ApiKeys api, short version, ApiMessage request, Executor decoder) {
        return call(api, version, request);
    }

    /** The newest version of the API that upstream has. */
    short maxVersion(ApiKeys api);
}
