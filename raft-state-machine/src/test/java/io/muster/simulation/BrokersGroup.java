package io.muster.simulation;

import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.value.ClaimIdentity;
import io.muster.core.value.OffsetsDigest;
import io.muster.simulation.ClaimChecks.JoinStage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One classic group on the brokers, as far as a claim sees it: Muster's static member, or others, or nobody; and its offsets.
 */
final class BrokersGroup {
    /** Where the group stands. */
    enum State {
        EMPTY,
        /** Our member is listed; its first join waits for the initial rebalance delay. */
        JOINING,
        /** Our member has its generation and has not synced. */
        COMPLETING,
        STABLE,
        /** Others live here. */
        OTHERS,
        /** Classic consumers of the simulation live here. */
        CLASSIC
    }

    /**
     * An offset as its client commits it.
     *
     * @param writer the member whose commit it is
     * @param order rises with each commit that any client makes
     * @param readAt when the client fetched the offset that it began with: what others stored later it does not know of
     * @param readAtMillis the same in virtual milliseconds
     */
    record Offset(long value, String writer, long order, long readAt, long readAtMillis) {}

    /** @param at rises with each offset that is stored */
    record Stored(Offset offset, long at) {}

    private final String id;
    private State state = State.EMPTY;
    private int generation;
    private boolean joinDeferred;
    private @Nullable ClaimIdentity member;
    private long sessionEndsAt;
    private int sessionTimeoutMillis;
    private final Map<TopicPartition, Stored> offsets = new TreeMap<>();
    /** Transactions that were accepted and are not over, by producer. */
    private final Map<String, Map<TopicPartition, Offset>> pending = new HashMap<>();

    private final Set<TopicPartition> fetched = new TreeSet<>();

    BrokersGroup(String id) {
        this.id = id;
    }

    String id() {
        return id;
    }

    State state() {
        return state;
    }

    Map<TopicPartition, Stored> offsets() {
        return offsets;
    }

    Map<String, Map<TopicPartition, Offset>> pending() {
        return pending;
    }

    /** The partitions whose offsets anybody has asked for. */
    Set<TopicPartition> fetched() {
        return fetched;
    }

    /** Changes with each offset that is stored. */
    OffsetsDigest digest() {
        return new OffsetsDigest(OffsetsDigest.EMPTY.value()
                + offsets.values().stream().mapToLong(Stored::at).max().orElse(0));
    }

    /** Our member as upstream knows it. */
    Optional<ClaimIdentity> member() {
        return Optional.ofNullable(member);
    }

    boolean isStableAs(ClaimIdentity identity) {
        return state == State.STABLE && identity.equals(member);
    }

    /** The group was reported as vacant, and its join waits. */
    void deferred() {
        joinDeferred = true;
    }

    JoinStage joinStage() {
        if (!joinDeferred) {
            return JoinStage.AFTER;
        }
        return member == null ? JoinStage.BEFORE : JoinStage.DURING;
    }

    void listed(String memberId) {
        state = State.JOINING;
        member = new ClaimIdentity(memberId, generation);
    }

    ClaimIdentity complete() {
        state = State.COMPLETING;
        generation++;
        return rename(member().orElseThrow().memberId());
    }

    ClaimIdentity rename(String memberId) {
        ClaimIdentity next = new ClaimIdentity(memberId, generation);
        member = next;
        return next;
    }

    void stable(int timeoutMillis, long nowMillis) {
        state = State.STABLE;
        joinDeferred = false;
        sessionTimeoutMillis = timeoutMillis;
        alive(nowMillis);
    }

    void alive(long nowMillis) {
        sessionEndsAt = nowMillis + sessionTimeoutMillis;
    }

    boolean isExpired(long nowMillis) {
        return state == State.STABLE && nowMillis > sessionEndsAt;
    }

    /** Everybody is gone. */
    void empty() {
        state = State.EMPTY;
        member = null;
        generation++;
    }

    int generation() {
        return generation;
    }

    int nextGeneration() {
        return ++generation;
    }

    void classic() {
        state = State.CLASSIC;
    }

    void others() {
        state = State.OTHERS;
        member = null;
        generation++;
    }
}
