package io.muster.gateway.ports;

import io.netty.channel.Channel;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** How a port finds the broker of a new connection, after any TLS handshake. */
public interface BrokerSelector {
    /** Empty if there is none, and then the connection is closed. Does not block, and does not fail. */
    CompletableFuture<OptionalInt> select(Channel client);
}
