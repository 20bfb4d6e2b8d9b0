package io.muster.gateway.kafka.offsets;

import io.muster.core.message.MemberRequest;
import io.muster.core.message.Response;
import io.muster.gateway.kafka.order.ConnectionThread;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Obtains the admissions for the commits of one connection. A member's admission stands, and covers its further plain commits without a
 * round trip (ADR 4). Used on the connection's thread only.
 */
final class ConnectionAdmissions {
    /** A connection may serve one member after the other. A new one displaces those that have not committed for so long. */
    static final Duration IDLE = Duration.ofMinutes(1);

    /** Members with longer ids are not remembered, because no budget counts them here. */
    private static final int MAX_ID_LENGTH = 1_000;

    private final RetryingCoordinator coordinator;
    private final ConnectionThread thread;
    private final Supplier<String> ids;
    private final MemberRequest.Connection opened;
    private final long openedNanos;

    /** By group id, then by member id. */
    private final Map<String, Map<String, CommitAdmission>> standing = new HashMap<>();

    private long sweptNanos;
    private boolean closed;

    /**
     * @param ids makes admission ids that no gateway ever used
     * @param opened the connection, which was opened just now
     */
    ConnectionAdmissions(
            RetryingCoordinator coordinator,
            ConnectionThread thread,
            Supplier<String> ids,
            MemberRequest.Connection opened) {
        this.coordinator = coordinator;
        this.thread = thread;
        this.ids = ids;
        this.opened = opened;
        this.openedNanos = thread.nanoTime();
        this.sweptNanos = openedNanos;
    }

    /** The standing admission that covers the commit; otherwise a new one, which must be {@link #request}ed. */
    CommitAdmission of(Commit commit) {
        if (closed
                || !commit.isPlainCommitOfMember()
                || commit.groupId().length() + commit.memberId().length() > MAX_ID_LENGTH) {
            return single(commit);
        }
        CommitAdmission last = standing.getOrDefault(commit.groupId(), Map.of()).get(commit.memberId());
        if (last == null) {
            sweep();
        } else if (last.isForSenderOf(commit)) {
            return last.tryUse(commit) ? last : single(commit);
        } else {
            last.end();
        }
        CommitAdmission next = fresh(commit, true);
        standing.computeIfAbsent(commit.groupId(), id -> new HashMap<>(2)).put(commit.memberId(), next);
        return next;
    }

    /** An admission for this commit alone. */
    CommitAdmission single(Commit commit) {
        return fresh(commit, false);
    }

    /** Asks the coordinator. Each try carries the connection's current age, so that a connection that waits does not look younger. */
    CompletableFuture<Response> request(CommitAdmission admission, long deadlineNanos, BooleanSupplier refusedEarly) {
        return coordinator.ask(() -> admission.request().withConnection(connectionNow()), deadlineNanos, refusedEarly);
    }

    /** Ends the standing admissions of this group. */
    void end(String groupId) {
        Map<String, CommitAdmission> members = standing.remove(groupId);
        if (members != null) {
            members.values().forEach(CommitAdmission::end);
        }
    }

    void close() {
        closed = true;
        List.copyOf(standing.keySet()).forEach(this::end);
    }

    private CommitAdmission fresh(Commit commit, boolean stands) {
        return new CommitAdmission(coordinator, commit.admission(opened, ids.get(), stands));
    }

    /** The connection with its present age. Any thread. */
    MemberRequest.Connection connectionNow() {
        return opened.after(TimeUnit.NANOSECONDS.toMillis(thread.nanoTime() - openedNanos));
    }

    private void sweep() {
        if (thread.nanoTime() - sweptNanos >= IDLE.toNanos()) {
            sweptNanos = thread.nanoTime();
            standing.values().forEach(members -> members.values().removeIf(CommitAdmission::endIfIdle));
            standing.values().removeIf(Map::isEmpty);
        }
    }
}
