package io.muster.gateway.kafka.api.proxy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.core.value.member.ClientInfo;
import io.muster.gateway.kafka.CachedCoordinators;
import io.muster.gateway.kafka.CoordinatorAlias;
import io.muster.gateway.message.ClientSoftware;
import io.muster.gateway.message.ClientTrait;
import io.muster.gateway.upstream.BrokerAddress;
import io.muster.gateway.upstream.LostGateways;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Finds the clients that keep trying a lost gateway because their coordinator's broker id has not changed, and chooses the answer that frees
 * them. Such a client repeats a question that was answered. Only librdkafka and franz-go are known to get stuck, and to survive these
 * answers (ADR 11). Thread-safe.
 */
final class StuckClients {
    /** Above the back-off of clients that only retry, and above the 500 ms after which librdkafka checks a new coordinator once more. */
    private static final long REPEAT_NANOS = Duration.ofMillis(750).toNanos();

    /** A remedy costs librdkafka its connection, so it gets time to make a new one. */
    private static final long RECONNECT_NANOS = Duration.ofSeconds(5).toNanos();

    /** Clients ask after each failed connection attempt, which can take 30 s. */
    private static final long REMEMBERED_NANOS = Duration.ofMinutes(1).toNanos();

    private static final int MAX_REMEMBERED = 50_000;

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
    record Lookup(ClientInfo client, ClientSoftware software, boolean ofGroup, String key, BrokerAddress answer) {
        boolean needsRefusal() {
            return software.has(ClientTrait.STUCK_UNTIL_REFUSAL);
        }

        boolean needsMetadata() {
            return software.has(ClientTrait.STUCK_UNTIL_METADATA);
        }
    }

    /**
     * @param assumed whether this gateway has only started recently, and so may have missed a loss. Usually there was none, so only a
     *     client that keeps asking on one connection counts as stuck.
     */
    private record Loss(long atNanos, boolean assumed) {}

    /**
     * @param repeatFromNanos from then on the same question is a repetition
     * @param aliased whether the last answer was an alias; the next one must be true
     */
    private record LastAnswer(BrokerAddress answer, long atNanos, long repeatFromNanos, boolean aliased) {}

    /** Must be called on the connection's thread. Costs nothing while no gateway is missing. */
    Remedy remedy(Lookup lookup, CachedCoordinators connection, long nowNanos) {
        if (!lookup.needsRefusal() && !lookup.needsMetadata()) {
            return Remedy.NONE;
        }
        OptionalLong seen = lost.latestLoss(nowNanos);
        OptionalLong at = seen.isEmpty() && lookup.needsRefusal() ? lost.recentStart(nowNanos) : seen;
        return at.isEmpty()
                ? Remedy.NONE
                : afterLoss(lookup, connection, new Loss(at.getAsLong(), seen.isEmpty()), nowNanos);
    }

    private synchronized Remedy afterLoss(Lookup lookup, CachedCoordinators connection, Loss loss, long nowNanos) {
        // A new member looks like the others on its host, and checks its coordinator once more as it joins. A refusal
        // then loses the response with its member id, and the broker holds the rebalance for that id's session timeout.
        boolean mayBeNew =
                loss.assumed() || (lookup.needsRefusal() && lookup.ofGroup() && !connection.wasOpenAt(loss.atNanos()));
        int asker = Objects.hash(lookup.client(), lookup.ofGroup(), lookup.key(), mayBeNew ? connection : null);
        LastAnswer before = take(asker, lookup, nowNanos);
        boolean repeats = before != null && !before.aliased() && nowNanos - before.repeatFromNanos() >= 0;
        // Behind a hung gateway, librdkafka repeats a question only after each failed connection attempt, which takes
        // 10 s.
        boolean suspect = lookup.needsRefusal()
                && !loss.assumed()
                && connection.wasOpenAt(loss.atNanos())
                && (lookup.ofGroup() || before == null);
        Remedy remedy =
                repeats || suspect ? choose(lookup, repeats, connection, loss.atNanos(), nowNanos) : Remedy.NONE;
        long repeatFromNanos = before == null
                ? nowNanos + (mayBeNew ? RECONNECT_NANOS : REPEAT_NANOS)
                : repeatFrom(lookup, loss, before, nowNanos);
        lastAnswers.put(asker, new LastAnswer(lookup.answer(), nowNanos, repeatFromNanos, remedy == Remedy.ALIAS));
        if (lastAnswers.size() > MAX_REMEMBERED) {
            lastAnswers.remove(lastAnswers.keySet().iterator().next());
        }
        return remedy;
    }

    @GuardedBy("this")
    private @Nullable LastAnswer take(int asker, Lookup lookup, long nowNanos) {
        LastAnswer before = lastAnswers.remove(asker);
        boolean counts = before != null
                && before.answer().equals(lookup.answer())
                && nowNanos - before.atNanos() < REMEMBERED_NANOS;
        return counts ? before : null;
    }

    /**
     * A tool that polls looks stuck too, so a connection gets one remedy per loss. The exception is librdkafka: its next answer may come from a
     * gateway that still names the lost one, and its producer's one Metadata request may fail.
     */
    private static Remedy choose(
            Lookup lookup, boolean repeats, CachedCoordinators connection, long lossNanos, long nowNanos) {
        if (lookup.needsRefusal() && !lookup.ofGroup()) {
            return Remedy.ALIAS;
        }
        boolean again = repeats && lookup.needsRefusal() && !connection.hasRemedySince(nowNanos - RECONNECT_NANOS);
        if (connection.hasRemedySince(lossNanos) && !again) {
            return Remedy.NONE;
        }
        connection.onRemedy(nowNanos);
        return lookup.needsRefusal() || connection.hasMetadataSince(lossNanos) ? Remedy.REFUSAL : Remedy.ALIAS;
    }

    /** A refusal does not restart the time: the members of a group often share a host and a client id, and each needs its own. */
    private static long repeatFrom(Lookup lookup, Loss loss, LastAnswer before, long nowNanos) {
        if (before.aliased()) {
            return nowNanos + (lookup.ofGroup() ? REPEAT_NANOS : RECONNECT_NANOS);
        }
        // After a known loss, a member that may be new has the longer time for only one check.
        boolean hasChecked = !loss.assumed() && lookup.ofGroup() && before.repeatFromNanos() - nowNanos > REPEAT_NANOS;
        return hasChecked ? nowNanos + REPEAT_NANOS : before.repeatFromNanos();
    }
}
