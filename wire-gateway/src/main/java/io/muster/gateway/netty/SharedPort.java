package io.muster.gateway.netty;

import io.muster.gateway.kafka.AddressScheme;
import io.muster.gateway.kafka.LiveBrokers;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.UnknownHostException;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import org.jspecify.annotations.Nullable;

/** One port for all brokers: the host name in a client's TLS handshake (SNI) chooses the broker. Thread-safe. */
final class SharedPort {
    private final AddressScheme scheme;
    private final LiveBrokers live;
    private @Nullable CompletableFuture<Channel> bound;

    SharedPort(AddressScheme scheme, LiveBrokers live) {
        this.scheme = scheme;
        this.live = live;
    }

    /** Binds the port for the first broker, and again after a failure. */
    synchronized CompletableFuture<Void> open(Supplier<CompletableFuture<Channel>> bind) {
        if (bound == null || bound.isCompletedExceptionally()) {
            bound = bind.get();
        }
        return bound.thenRun(() -> {});
    }

    /** The broker that a client named in its handshake; empty if there is none, and then the channel is closed. */
    OptionalInt brokerOf(Channel client) {
        String name = requestedName(client);
        OptionalInt brokerId = name.equalsIgnoreCase(scheme.bootstrapHost()) ? any() : named(name);
        if (brokerId.isEmpty()) {
            CloseReason.UNKNOWN_HOST_NAME.close(client, new UnknownHostException("no broker is named '" + name + "'"));
        }
        return brokerId;
    }

    private OptionalInt named(String name) {
        return live.brokers().ids().stream()
                .mapToInt(id -> id)
                .filter(id -> scheme.addressOf(id).host().equalsIgnoreCase(name))
                .findFirst();
    }

    /** Chooses at random, so that a client which meets a dead broker gets past it by trying again. */
    private OptionalInt any() {
        List<Integer> ids = live.brokers().listedIds();
        return ids.isEmpty()
                ? OptionalInt.empty()
                : OptionalInt.of(
                        live.orAnother(ids.get(ThreadLocalRandom.current().nextInt(ids.size()))));
    }

    private static String requestedName(Channel client) {
        SslHandler tls = client.pipeline().get(SslHandler.class);
        return tls == null
                ? ""
                : ((ExtendedSSLSession) tls.engine().getSession())
                        .getRequestedServerNames().stream()
                                .filter(SNIHostName.class::isInstance)
                                .map(name -> ((SNIHostName) name).getAsciiName())
                                .findFirst()
                                .orElse("");
    }
}
