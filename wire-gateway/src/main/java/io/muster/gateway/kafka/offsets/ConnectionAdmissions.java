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
import org.jspecify.annotations.Nullable;

/**
 * Obtains the admissions for the commits of one connection. The admission of a member that commits often is shared until
 * the end of the current period, and covers that member's further commits without a round trip (ADR 4). Used on the
 * connection's thread only.
 */
final class ConnectionAdmissions {
    /** The longest time for which an admission is shared. */
    static final Duration PERIOD = Duration.ofSeconds(1);

    /** A member commits often from this many commits in one period on. Others gain nothing from a shared admission. */
    static final int FREQUENT_COMMITS = 5;

    /** Members with longer ids are not remembered, because no budget counts them here. */
    private static final int MAX_ID_LENGTH = 1_000;

    private final RetryingCoordinator coordinator;
    private final ConnectionThread thread;
    private final Supplier<String> ids;
    private final MemberRequest.Connection opened;
    private final long openedNanos;

    /** By group id, then by member id. */
    private final Map<String, Map<String, RecentCommits>> recent = new HashMap<>();

    private boolean periodRuns;
    private boolean timerArmed;
    private long periodEndsNanos;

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
    }

    /** The shared admission that covers the commit; otherwise a new one, which has no identity and must be {@link #request}ed. */
    CommitAdmission of(Commit commit) {
        if (!commit.isPlainCommitOfMember()
                || commit.groupId().length() + commit.memberId().length() > MAX_ID_LENGTH) {
            return fresh(commit, false);
        }
        RecentCommits member = recentOf(commit);
        member.count++;
        CommitAdmission last = member.admission;
        // After a pause of the process a request may be read before the period's timer fires.
        if (last != null && thread.nanoTime() - periodEndsNanos < 0 && last.tryUse(commit)) {
            return last;
        }
        if (!member.commitsOften() || (last != null && last.isSharedAndPending())) {
            return fresh(commit, false);
        }
        armTimer();
        member.endAdmission();
        member.admission = fresh(commit, true);
        return member.admission;
    }

    /** An admission for this commit alone, for a retry. */
    CommitAdmission single(Commit commit) {
        return fresh(commit, false);
    }

    /** Asks the coordinator. Each try carries the connection's current age, so that a connection that waits does not look younger. */
    CompletableFuture<Response> request(CommitAdmission admission, long deadlineNanos, BooleanSupplier refusedEarly) {
        return coordinator.ask(() -> admission.request().withConnection(connectionNow()), deadlineNanos, refusedEarly);
    }

    /** Ends the shared admissions of this group. */
    void end(String groupId) {
        Map<String, RecentCommits> members = recent.remove(groupId);
        if (members != null) {
            members.values().forEach(RecentCommits::endAdmission);
        }
    }

    void endAll() {
        List.copyOf(recent.keySet()).forEach(this::end);
    }

    private CommitAdmission fresh(Commit commit, boolean shared) {
        return new CommitAdmission(coordinator, commit.admission(opened, ids.get()), shared);
    }

    /** The connection with its present age. Any thread. */
    MemberRequest.Connection connectionNow() {
        return opened.after(TimeUnit.NANOSECONDS.toMillis(thread.nanoTime() - openedNanos));
    }

    private RecentCommits recentOf(Commit commit) {
        if (periodRuns && !timerArmed && thread.nanoTime() - periodEndsNanos >= 0) {
            // Nobody has committed often in that period.
            recent.clear();
            periodRuns = false;
        }
        if (!periodRuns) {
            beginPeriod();
        }
        return recent.computeIfAbsent(commit.groupId(), id -> new HashMap<>())
                .computeIfAbsent(commit.memberId(), id -> new RecentCommits());
    }

    private void beginPeriod() {
        periodRuns = true;
        periodEndsNanos = thread.nanoTime() + PERIOD.toNanos();
    }

    /** Only a shared admission needs the timer. It would cost a member that commits every few seconds a wake-up for each commit. */
    private void armTimer() {
        if (!timerArmed) {
            timerArmed = true;
            var unused = thread.schedule(
                    Duration.ofNanos(Math.max(0, periodEndsNanos - thread.nanoTime())), this::endPeriod);
        }
    }

    /** Ends all admissions, and forgets the members that did not commit often. */
    private void endPeriod() {
        periodRuns = false;
        timerArmed = false;
        for (Map<String, RecentCommits> members : recent.values()) {
            members.values().forEach(RecentCommits::endPeriod);
            members.values().removeIf(member -> !member.commitsOften());
        }
        recent.values().removeIf(Map::isEmpty);
        if (!recent.isEmpty()) {
            beginPeriod();
            armTimer();
        }
    }

    /** One member's commits in this period and the one before. */
    private static final class RecentCommits {
        private int count;
        private int countBefore;
        private @Nullable CommitAdmission admission;

        boolean commitsOften() {
            return Math.max(count, countBefore) >= FREQUENT_COMMITS;
        }

        void endPeriod() {
            endAdmission();
            countBefore = count;
            count = 0;
        }

        void endAdmission() {
            if (admission != null) {
                admission.end();
                admission = null;
            }
        }
    }
}
