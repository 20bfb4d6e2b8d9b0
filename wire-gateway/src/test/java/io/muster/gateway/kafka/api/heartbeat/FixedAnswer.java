package io.muster.gateway.kafka.api.heartbeat;

import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.gateway.kafka.api.GroupOwner;
import io.muster.gateway.kafka.api.OpenSession;
import io.muster.gateway.message.ClientSoftware;
import java.util.concurrent.CompletableFuture;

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
        OpenSession session = new OpenSession(this);
        session.software = client;
        return session;
    }
}
