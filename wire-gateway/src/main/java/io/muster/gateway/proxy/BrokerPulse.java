package io.muster.gateway.proxy;

import io.muster.gateway.kafka.BrokerAddress;
import io.muster.gateway.kafka.message.KafkaFrames;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Distinguishes a silent broker from one slow request by probing it with ApiVersions on a separate connection. Any live broker answers
 * that immediately, without authentication. Probes are sent only while nothing else arrives from the broker. Thread-safe.
 */
public final class BrokerPulse {
    private static final short VERSION = 0;
    private static final String CLIENT_ID = "muster-pulse";
    private static final long SILENT_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long RETRY_NANOS = Duration.ofSeconds(5).toNanos();
    private static final long COARSE_NANOS = Duration.ofMillis(20).toNanos();

    private final Supplier<BrokerConnector> wirings;
    private final IntFunction<Optional<BrokerAddress>> addresses;
    private final LongSupplier nanoClock;
    private final Map<Integer, Pulse> pulses = new ConcurrentHashMap<>();

    /** @param wirings supplies the connection settings and event loop for each probe */
    public BrokerPulse(
            Supplier<BrokerConnector> wirings, IntFunction<Optional<BrokerAddress>> addresses, LongSupplier nanoClock) {
        this.wirings = wirings;
        this.addresses = addresses;
        this.nanoClock = nanoClock;
    }

    /** Something came from the broker. */
    public void heard(int brokerId) {
        of(brokerId).heard();
    }

    /**
     * Asks the broker whether it is alive.
     *
     * @param unlessHeardWithin skips the probe if the broker sent anything within this time
     */
    public void ask(int brokerId, Duration unlessHeardWithin) {
        of(brokerId).ask(unlessHeardWithin.toNanos());
    }

    /** Whether the broker answers on a new connection within five seconds. A failure does not count as silence. */
    public CompletableFuture<Boolean> probe(int brokerId) {
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        BrokerConnector wiring = wirings.get();
        wiring.loop().execute(() -> of(brokerId).ask(wiring, answered));
        return answered.completeOnTimeout(false, RETRY_NANOS, TimeUnit.NANOSECONDS);
    }

    /** For how long the broker has not answered although it was asked; 0 if it is not known to be silent. */
    public long silentNanos(int brokerId) {
        Pulse pulse = pulses.get(brokerId);
        return pulse == null ? 0 : pulse.silentNanos();
    }

    /**
     * Whether the broker was asked some time ago, and has not answered. If so it is probed again: its clients may all use another gateway,
     * and then nothing else would tell this one that it is back.
     */
    public boolean isSilent(int brokerId) {
        boolean silent = silentNanos(brokerId) > SILENT_NANOS;
        if (silent) {
            ask(brokerId, Duration.ZERO);
        }
        return silent;
    }

    private Pulse of(int brokerId) {
        return pulses.computeIfAbsent(brokerId, Pulse::new);
    }

    /** Nothing is expected of the connection but the answer. */
    private static final class Unheeding implements UpstreamListener {
        @Override
        public void writable(boolean writable) {}

        @Override
        public void ended() {}

        @Override
        public void closed() {}
    }

    /** What is known of one broker. */
    private final class Pulse {
        private final int brokerId;
        private volatile long heardNanos = nanoClock.getAsLong();
        private long askedNanos = heardNanos;
        private long triedNanos = heardNanos;

        Pulse(int brokerId) {
            this.brokerId = brokerId;
        }

        void heard() {
            long now = nanoClock.getAsLong();
            if (now - heardNanos > COARSE_NANOS) {
                heardNanos = now;
            }
        }

        /** Silence is measured from the first unanswered probe. */
        synchronized long silentNanos() {
            return askedNanos - heardNanos > 0 ? Math.max(1, nanoClock.getAsLong() - askedNanos) : 0;
        }

        void ask(long unlessHeardWithinNanos) {
            synchronized (this) {
                long now = nanoClock.getAsLong();
                boolean unanswered = askedNanos - heardNanos > 0;
                boolean soon = unanswered ? now - triedNanos < RETRY_NANOS : now - heardNanos < unlessHeardWithinNanos;
                if (soon) {
                    return;
                }
                triedNanos = now;
                askedNanos = unanswered ? askedNanos : now;
            }
            BrokerConnector wiring = wirings.get();
            wiring.loop().execute(() -> ask(wiring, new CompletableFuture<>()));
        }

        private void ask(BrokerConnector wiring, CompletableFuture<Boolean> answered) {
            ClientUpstreamConnection connection =
                    new ClientUpstreamConnection(wiring, () -> addresses.apply(brokerId), new Unheeding());
            var unused = wiring.loop().schedule(connection::close, RETRY_NANOS, TimeUnit.NANOSECONDS);
            ByteBuf frame = Unpooled.wrappedBuffer(
                    KafkaFrames.request(ApiKeys.API_VERSIONS, VERSION, CLIENT_ID, 0, new ApiVersionsRequestData()));
            connection.send(frame, Optional.of(new VersionsAnswer(connection, answered)));
        }

        private final class VersionsAnswer implements ClientUpstreamConnection.Reply {
            private final ClientUpstreamConnection connection;
            private final CompletableFuture<Boolean> answered;

            VersionsAnswer(ClientUpstreamConnection connection, CompletableFuture<Boolean> answered) {
                this.answered = answered;
                this.connection = connection;
            }

            @Override
            public void received(ByteBuf frame) {
                frame.release();
                heard();
                answered.complete(true);
                connection.close();
            }

            /** A refused or closed connection is not silence: connected clients notice it themselves. */
            @Override
            public void lost(IOException reason) {
                answered.complete(false);
                if (!(reason instanceof BrokerSilentException) && !connection.isClosed()) {
                    heard();
                }
            }
        }
    }
}
