package io.muster.gateway.kafka.api.heartbeat;

import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.gateway.kafka.api.GroupOwner;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.message.ClientSoftware;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** A coordinator that has one answer to every command. */
public final class FixedAnswer extends GroupOwner {
    private final Response answer;

    public FixedAnswer(Response answer) {
        this.answer = answer;
    }

    @Override
    public CompletableFuture<Response> submit(Command command) {
        return CompletableFuture.completedFuture(answer);
    }

    /** A connection of this client, whose broker allows everything. */
    OpenSession sessionOf(ClientSoftware client) {
        return new OpenSession(this) {
            @Override
            public ClientSoftware software() {
                return client;
            }

            @Override
            public CompletableFuture<ApiMessage> call(ApiKeys api, short version, ApiMessage request) {
                return CompletableFuture.completedFuture(api.messageType.newResponse());
            }
        };
    }
}
