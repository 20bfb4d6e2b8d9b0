package io.muster.gateway;

import io.muster.gateway.channel.CloseReason;
import io.muster.support.LogThrottle;
import io.netty.channel.Channel;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Logs one line for each closed client connection. Each reason gets a few lines a minute at its own level and the rest at DEBUG, so a
 * hostile client can neither flood the log nor hide other reasons. Thread-safe.
 */
public final class ConnectionLog {
    static final int LINES_PER_MINUTE = 20;

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionLog.class);
    private static final int MAX_DETAIL_CHARS = 300;

    private final LongSupplier nanoClock;
    private final Map<CloseReason, LogThrottle> throttles = new ConcurrentHashMap<>();

    public ConnectionLog(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Logs the end of a newly accepted connection when it comes. */
    public void watch(Channel client) {
        Opened opened = new Opened(client.remoteAddress(), client.localAddress(), nanoClock.getAsLong());
        var _ = client.closeFuture().addListener(closed -> log(opened, CloseReason.of(client)));
    }

    private void log(Opened opened, CloseReason.Noted noted) {
        CloseReason reason = noted.reason();
        if (!LOG.isEnabledForLevel(reason.level())) {
            return;
        }

        LoggingEventBuilder line = throttles
                .computeIfAbsent(reason, first -> new LogThrottle(LINES_PER_MINUTE, Duration.ofMinutes(1), nanoClock))
                .at(LOG, reason.level())
                .addKeyValue("reason", reason.name().toLowerCase(Locale.ROOT))
                .addKeyValue("client", opened.client())
                .addKeyValue("listener", opened.listener())
                .addKeyValue("ageMillis", TimeUnit.NANOSECONDS.toMillis(nanoClock.getAsLong() - opened.atNanos()));
        Throwable cause = noted.cause();
        if (cause != null) {
            line = reason == CloseReason.INTERNAL_ERROR
                    ? line.setCause(cause)
                    : line.addKeyValue("detail", detail(cause));
        }
        line.log("connection closed");
    }

    /** A message may quote what the client sent. */
    private static String detail(Throwable cause) {
        String message =
                Objects.requireNonNullElse(cause.getMessage(), cause.getClass().getName());
        return message.substring(0, Math.min(message.length(), MAX_DETAIL_CHARS));
    }

    private record Opened(SocketAddress client, SocketAddress listener, long atNanos) {}
}
