package io.muster.gateway;

import io.muster.gateway.config.Kerberos;
import io.muster.support.LogThrottle;
import io.netty.channel.Channel;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Tells of connections that ended within a Kerberos login. Neither the client's error nor the broker's names the gateway. Thread-safe. */
final class FailedKerberosLogins {
    private static final Logger LOG = LoggerFactory.getLogger(FailedKerberosLogins.class);
    private static final long REMEMBERED_NANOS = Duration.ofMinutes(10).toNanos();

    private final String text;
    private final LogThrottle warnings = LogThrottle.oncePer(Duration.ofMinutes(1));
    private volatile long lastNanos = System.nanoTime() - REMEMBERED_NANOS;

    FailedKerberosLogins(String gatewayHost) {
        text = "A client's Kerberos login has failed. If all do, the brokers' principal may not name " + gatewayHost
                + ", for which they ask for a ticket. " + Kerberos.REMEDY;
    }

    void onFailure(Channel client) {
        lastNanos = System.nanoTime();
        warnings.at(LOG, Level.WARN)
                .addKeyValue("client", client.remoteAddress())
                .log(text);
    }

    Optional<String> recent() {
        return Optional.of(text).filter(_ -> System.nanoTime() - lastNanos < REMEMBERED_NANOS);
    }
}
