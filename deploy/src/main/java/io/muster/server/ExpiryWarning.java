package io.muster.server;

import io.muster.support.DaemonThreads;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reminds operators to renew the process's certificate: daily, from 30 days before it expires. */
final class ExpiryWarning {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiryWarning.class);
    private static final Duration NOTICE = Duration.ofDays(30);

    private ExpiryWarning() {}

    /** Runs until the process ends. */
    static void start(Instant expiry) {
        long delaySeconds = Math.max(
                0, Duration.between(Instant.now(), expiry.minus(NOTICE)).toSeconds());
        var unused = Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("certificate-expiry"))
                .scheduleWithFixedDelay(() -> warn(expiry), delaySeconds, TimeUnit.DAYS.toSeconds(1), TimeUnit.SECONDS);
    }

    private static void warn(Instant expiry) {
        LOG.atError()
                .addKeyValue("expiry", expiry)
                .log("renew the certificate in cluster.tlsDirectory and restart this process");
    }
}
