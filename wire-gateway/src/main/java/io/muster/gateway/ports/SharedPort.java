package io.muster.gateway.ports;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.gateway.channel.CloseReason;
import io.muster.gateway.upstream.VirtualBrokers;
import io.muster.session.AddressScheme;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.net.UnknownHostException;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import org.jspecify.annotations.Nullable;

/** One port for all brokers: the host name in a client's TLS handshake (SNI) chooses the broker. Thread-safe. */
public final class SharedPort {
    private final AddressScheme scheme;
    private final VirtualBrokers brokers;
    private final BrokerSelector bootstrap;

    @GuardedBy("this")
    private @Nullable CompletableFuture<Channel> bound;

    public SharedPort(AddressScheme scheme, VirtualBrokers brokers, BrokerSelector bootstrap) {
        this.scheme = scheme;
        this.brokers = brokers;
        this.bootstrap = bootstrap;
    }

    /** Binds the port for the first broker, and again after a failure. */
    synchronized CompletableFuture<Void> open(Supplier<CompletableFuture<Channel>> bind) {
        if (bound == null || bound.isCompletedExceptionally()) {
            bound = bind.get();
        }
        return bound.thenRun(() -> {});
    }

    /** The broker that a client named in its handshake; empty if there is none, and then the channel is closed. */
    CompletableFuture<OptionalInt> brokerOf(Channel client) {
        String name = requestedName(client);
        if (name.equalsIgnoreCase(scheme.bootstrapHost())) {
            return bootstrap.select(client);
        }
        OptionalInt brokerId = named(name);
        if (brokerId.isEmpty()) {
            CloseReason.UNKNOWN_HOST_NAME.close(client, new UnknownHostException("no broker is named '" + name + "'"));
        }
        return CompletableFuture.completedFuture(brokerId);
    }

    private OptionalInt named(String name) {
        return brokers.ids().stream()
                .mapToInt(id -> id)
                .filter(id -> scheme.hostOf(id).equalsIgnoreCase(name))
                .findFirst();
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
