package io.muster.gateway.connection;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Future;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** The unanswered requests of one connection that could do harm if they took effect late. Confined to the client's event loop. */
final class RequestBacklog {
    /** A producer without acks sends these too, and must not lose its records for their sake. */
    private static final Set<ApiKeys> HARMLESS = EnumSet.of(
            ApiKeys.API_VERSIONS,
            ApiKeys.SASL_HANDSHAKE,
            ApiKeys.SASL_AUTHENTICATE,
            ApiKeys.METADATA,
            ApiKeys.FETCH,
            ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS,
            ApiKeys.PUSH_TELEMETRY);

    private final Deque<Entry> entries = new ArrayDeque<>(1);

    /** One request, from its arrival to its answer. */
    static final class Entry {
        private final long sinceNanos;
        private @Nullable Future<?> written;
        private boolean finished;

        private Entry(long sinceNanos) {
            this.sinceNanos = sinceNanos;
        }

        /** The request goes to the broker as it is, and has left the gateway once this completes. */
        void onWrite(Future<?> write) {
            written = write;
        }

        /** The request is answered, or never will be. */
        void finish() {
            finished = true;
        }

        private boolean isHeld() {
            return !finished && (written == null || !written.isDone());
        }
    }

    /** @param sinceNanos the earliest time at which the request may have reached the gateway; never less than before */
    Entry add(ApiKeys api, long sinceNanos) {
        dropFinished();
        Entry entry = new Entry(sinceNanos);
        if (!HARMLESS.contains(api)) {
            entries.add(entry);
        }
        return entry;
    }

    boolean isEmpty() {
        dropFinished();
        return entries.isEmpty();
    }

    /** Whether the gateway may still send or decide something for some request. */
    boolean holdsAny() {
        return entries.stream().anyMatch(Entry::isHeld);
    }

    /**
     * The arrival of the oldest request that the gateway holds. If all are written, that of the newest: they may still wait in
     * the socket, but a long poll must not cut off the request behind it. Empty if all are answered.
     */
    OptionalLong sinceNanos() {
        OptionalLong newest = OptionalLong.empty();
        for (Entry entry : entries) {
            if (entry.isHeld()) {
                return OptionalLong.of(entry.sinceNanos);
            }
            if (!entry.finished) {
                newest = OptionalLong.of(entry.sinceNanos);
            }
        }
        return newest;
    }

    private void dropFinished() {
        while (!entries.isEmpty() && entries.element().finished) {
            entries.remove();
        }
    }
}
