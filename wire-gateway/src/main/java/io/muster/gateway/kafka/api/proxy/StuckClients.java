package io.muster.gateway.kafka.api.proxy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.core.value.ClientInfo;
import io.muster.gateway.kafka.BrokerAddress;
import io.muster.gateway.kafka.CachedCoordinators;
import io.muster.gateway.kafka.ClientSoftware;
import io.muster.gateway.kafka.CoordinatorAlias;
import io.muster.gateway.kafka.LostGateways;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Finds the clients that keep trying a lost gateway because their coordinator's broker id has not changed, and chooses the answer that frees
 * them. Such a client repeats a question that was answered (ADR 11). Thread-safe.
 */
final class StuckClients {
    /** Above the back-off of clients that only retry, and above the 500 ms after which librdkafka checks a new coordinator once more. */
    private static final long REPEAT_NANOS = Duration.ofMillis(750).toNanos();

    /** A remedy costs librdkafka its connection, so it gets time to make a new one. */
    private static final long RECONNECT_NANOS = Duration.ofSeconds(5).toNanos();

    /** Clients ask after each failed connection attempt, which can take 30 s. */
    private static final long REMEMBERED_NANOS = Duration.ofMinutes(1).toNanos();

    private static final int MAX_REMEMBERED = 50_000;

    private static final short FIRST_FLEXIBLE = 3;

    private final LostGateways lost;

    /** By the hash of a client and its key, the least recently used first. A collision costs a client a retry. */
    @GuardedBy("this")
    private final Map<Integer, LastAnswer> lastAnswers = new LinkedHashMap<>();

    StuckClients(LostGateways lost) {
        this.lost = lost;
    }

    enum Remedy {
        NONE,
        /** COORDINATOR_NOT_AVAILABLE: the client forgets the coordinator, but keeps its Metadata. */
        REFUSAL,
        /** A {@link CoordinatorAlias}: the client forgets the coordinator, and refreshes its Metadata if it takes the address from there. */
        ALIAS
    }

    /**
     * A FindCoordinator for one key, and its true answer.
     *
     * @param ofGroup false for a transactional id
     */
    record Lookup(
            ClientInfo client,
            ClientSoftware software,
            short version,
            boolean ofGroup,
            String key,
            BrokerAddress answer) {
        /** librdkafka's versions. Behind a hung gateway it repeats a question only after each failed connection attempt, which takes 10 s. */
        boolean isOld() {
            return version < FIRST_FLEXIBLE;
        }

        private int asker() {
            return Objects.hash(client, ofGroup, key);
        }
    }

    /**
     * @param repeatFromNanos from then on the same question is a repetition
     * @param aliased whether the last answer was an alias; the next one must be true
     */
    private record LastAnswer(BrokerAddress answer, long atNanos, long repeatFromNanos, boolean aliased) {}

    /** Must be called on the connection's thread. Costs nothing while no gateway is missing. */
    Remedy remedy(Lookup lookup, CachedCoordinators connection, long nowNanos) {
        if (lookup.software() == ClientSoftware.JAVA) {
            // It is never stuck, and an older admin client would search all of its connections for an alias.
            return Remedy.NONE;
        }
        OptionalLong loss = lost.latestLoss(nowNanos);
        if (loss.isEmpty() && lookup.isOld()) {
            loss = lost.recentStart(nowNanos);
        }
        return loss.isEmpty() ? Remedy.NONE : afterLoss(lookup, connection, loss.getAsLong(), nowNanos);
    }

    private synchronized Remedy afterLoss(Lookup lookup, CachedCoordinators connection, long lossNanos, long nowNanos) {
        LastAnswer before = take(lookup, nowNanos);
        boolean repeats = before != null && !before.aliased() && nowNanos - before.repeatFromNanos() >= 0;
        boolean suspect = lookup.isOld() && connection.wasOpenAt(lossNanos) && (lookup.ofGroup() || before == null);
        Remedy remedy = repeats || suspect ? choose(lookup, repeats, connection, lossNanos, nowNanos) : Remedy.NONE;
        lastAnswers.put(
                lookup.asker(),
                new LastAnswer(
                        lookup.answer(), nowNanos, repeatFrom(lookup, before, nowNanos), remedy == Remedy.ALIAS));
        if (lastAnswers.size() > MAX_REMEMBERED) {
            lastAnswers.remove(lastAnswers.keySet().iterator().next());
        }
        return remedy;
    }

    @GuardedBy("this")
    private @Nullable LastAnswer take(Lookup lookup, long nowNanos) {
        LastAnswer before = lastAnswers.remove(lookup.asker());
        boolean counts = before != null
                && before.answer().equals(lookup.answer())
                && nowNanos - before.atNanos() < REMEMBERED_NANOS;
        return counts ? before : null;
    }

    /**
     * A tool that polls looks stuck too, so a connection gets one remedy per loss. The exception is librdkafka: its next answer may come from a
     * gateway that still names the lost one, and its producer's one Metadata request may fail. An old admin tool may not survive an alias for a group.
     */
    private static Remedy choose(
            Lookup lookup, boolean repeats, CachedCoordinators connection, long lossNanos, long nowNanos) {
        if (lookup.isOld() && !lookup.ofGroup()) {
            return Remedy.ALIAS;
        }
        boolean again = repeats
                && lookup.software() == ClientSoftware.LIBRDKAFKA
                && !connection.hasRemedySince(nowNanos - RECONNECT_NANOS);
        if (connection.hasRemedySince(lossNanos) && !again) {
            return Remedy.NONE;
        }
        connection.onRemedy(nowNanos);
        return lookup.isOld() || connection.hasMetadataSince(lossNanos) ? Remedy.REFUSAL : Remedy.ALIAS;
    }

    /** A refusal does not restart the time: the members of a group often share a host and a client id, and each needs its own. */
    private static long repeatFrom(Lookup lookup, @Nullable LastAnswer before, long nowNanos) {
        if (before == null) {
            return nowNanos + REPEAT_NANOS;
        }
        if (before.aliased()) {
            return nowNanos + (lookup.ofGroup() ? REPEAT_NANOS : RECONNECT_NANOS);
        }
        return before.repeatFromNanos();
    }
}
