package io.muster.gateway.kafka.offsets;

import io.muster.core.message.Response;
import io.muster.core.value.ClaimIdentity;
import io.muster.core.value.GroupError;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * The commits of one connection and group, in the client's order. Each is admitted by the coordinator and then sent under the claim;
 * one identity is in flight at a time. When upstream refuses an identity because a fence overtook the commit, it is admitted again,
 * and all later ones wait behind it. What is refused for a reason that passes is tried again for as long as the client would wait.
 * Used on the connection's thread only.
 */
final class GroupCommits {
    /** Errors that say that the member's epoch is too old for some of the partitions (KIP-1251). */
    private static final Set<Errors> DEPENDS_ON_PARTITIONS =
            EnumSet.of(Errors.STALE_MEMBER_EPOCH, Errors.ILLEGAL_GENERATION);

    private final PatientCoordinator coordinator;
    private final ClientUpstream upstream;
    private final ConnectionAdmissions admissions;
    private final List<PendingCommit> queue = new ArrayList<>(1);

    GroupCommits(PatientCoordinator coordinator, ClientUpstream upstream, ConnectionAdmissions admissions) {
        this.coordinator = coordinator;
        this.upstream = upstream;
        this.admissions = admissions;
    }

    /**
     * Queues a commit, and returns the answer for the client.
     *
     * @param named completes when the names of the commit's topics are known
     * @param deadlineNanos until when it is tried again, on the clock of the connection's thread
     * @param judged whether the group may be Muster's, so that its coordinator is asked
     * @param refusedEarly whether the client has already got an error, after which the commit is not sent
     */
    CompletableFuture<OffsetCommitResponseData> submit(
            CompletableFuture<Commit> named, long deadlineNanos, boolean judged, BooleanSupplier refusedEarly) {
        PendingCommit pending = new PendingCommit(deadlineNanos, refusedEarly);
        queue.add(pending);
        var unused = named.whenComplete((commit, failure) -> named(pending, commit, failure, judged));
        return pending.answer;
    }

    /** Whether all commits are answered. */
    boolean isEmpty() {
        return queue.isEmpty();
    }

    private void named(PendingCommit pending, Commit commit, Throwable failure, boolean judged) {
        if (failure != null) {
            fail(pending, failure);
        } else if (judged) {
            pending.commit = Optional.of(commit);
            admit(pending, admissions.of(commit));
        } else {
            pending.commit = Optional.of(commit);
            pending.stage = Stage.READY;
        }
        sendWhatIsReady();
    }

    private void ask(PendingCommit pending) {
        admit(pending, admissions.single(pending.commit()));
    }

    private void admit(PendingCommit pending, CommitAdmission admission) {
        pending.admission = Optional.of(admission);
        if (admission.identity().isPresent()) {
            pending.identity = admission.identity();
            pending.stage = Stage.READY;
        } else {
            pending.stage = Stage.ASKING;
            var unused = admissions
                    .request(admission, pending.deadlineNanos)
                    .thenAccept(response -> judged(pending, response));
        }
    }

    private void judged(PendingCommit pending, Response response) {
        if (response instanceof Response.CommitAdmitted admitted) {
            pending.admission().granted(admitted.identity());
            pending.identity = Optional.of(admitted.identity());
            pending.stage = Stage.READY;
        } else {
            admissions.end(pending.commit().groupId());
            notAdmitted(pending, response);
        }
        sendWhatIsReady();
    }

    private void notAdmitted(PendingCommit pending, Response response) {
        if (response instanceof Response.CommitRefused refused && !refused.claimed()) {
            pending.identity = Optional.empty();
            pending.stage = Stage.READY;
        } else if (response instanceof Response.CommitRefused refused
                && refused.error() == GroupError.CONNECTION_SUPERSEDED) {
            // The client must open a new connection.
            fail(pending, new CancellationException("the member has committed by a connection that was opened later"));
        } else if (PatientCoordinator.passes(response)) {
            // The outcome of the last try may be unknown, so that it counts as in flight.
            pending.admission().release(false);
            finish(pending, pending.commit().refusal(errorOf(response)));
        } else if (response instanceof Response.CommitRefused) {
            refuse(pending, errorOf(response));
        } else {
            finish(pending, pending.commit().refusal(errorOf(response)));
        }
    }

    private static Errors errorOf(Response response) {
        if (response instanceof Response.CommitRefused refused) {
            return OffsetErrors.of(refused.error());
        }
        return OffsetErrors.of(
                response instanceof Response.Refused refused ? refused.error() : GroupError.COORDINATOR_NOT_AVAILABLE);
    }

    /** Sends commits in order, until one waits for the coordinator or for commits under another identity. */
    private void sendWhatIsReady() {
        Optional<PendingCommit> next = nextToSend();
        while (next.isPresent()) {
            if (next.get().refusedEarly.getAsBoolean()) {
                drop(next.get());
            } else {
                send(next.get());
            }
            next = nextToSend();
        }
    }

    private Optional<PendingCommit> nextToSend() {
        for (PendingCommit pending : queue) {
            if (pending.stage == Stage.NAMING || pending.stage == Stage.ASKING) {
                return Optional.empty();
            }
            if (pending.stage == Stage.READY) {
                return isAnotherIdentityInFlight(pending) ? Optional.empty() : Optional.of(pending);
            }
        }
        return Optional.empty();
    }

    private boolean isAnotherIdentityInFlight(PendingCommit next) {
        for (PendingCommit other : queue) {
            if (other.stage == Stage.SENT && !other.identity.equals(next.identity)) {
                return true;
            }
        }
        return false;
    }

    /** The client may have gone on through an older connection, which the coordinator would not prefer to this one. */
    private void drop(PendingCommit pending) {
        if (pending.identity.isPresent()) {
            pending.admission().release(false);
        }
        finish(pending, pending.commit().refusal(Errors.COORDINATOR_NOT_AVAILABLE));
    }

    private void send(PendingCommit pending) {
        pending.stage = Stage.SENT;
        Commit commit = pending.commit();
        CompletableFuture<OffsetCommitResponseData> response = pending.identity
                .map(identity -> commit.sendAs(identity, upstream))
                .orElseGet(() -> commit.sendAsItIs(upstream));
        var unused = response.whenComplete((answer, failure) -> heardBack(pending, answer, failure));
    }

    /**
     * As in Kafka, the broker's errors (permissions, unknown topics) come before the coordinator's. So a refused commit is sent under
     * an identity that stores nothing, and its epoch is judged on the remaining partitions.
     */
    private void refuse(PendingCommit pending, Errors error) {
        pending.stage = Stage.SENT;
        pending.identity = Optional.of(Commit.NOBODY);
        var unused = pending.commit()
                .sendAs(Commit.NOBODY, upstream)
                .whenComplete((response, failure) -> heardOfNobody(pending, error, response, failure));
    }

    private void heardOfNobody(
            PendingCommit pending, Errors error, OffsetCommitResponseData response, Throwable failure) {
        if (failure != null) {
            fail(pending, failure);
        } else {
            Optional<Commit> fewer = DEPENDS_ON_PARTITIONS.contains(error)
                    ? pending.commit().withoutUnheard(response)
                    : Optional.empty();
            if (fewer.isPresent()) {
                pending.commit = fewer;
                ask(pending);
            } else {
                finish(pending, pending.commit().refusal(error, response));
            }
        }
        sendWhatIsReady();
    }

    private void heardBack(PendingCommit pending, OffsetCommitResponseData response, Throwable failure) {
        if (failure != null) {
            // Upstream may still store it: it stays counted until a fence passes.
            pending.admission.ifPresent(CommitAdmission::end);
            fail(pending, failure);
        } else if (pending.identity.isEmpty()) {
            finish(pending, pending.commit().answer(response));
        } else if (Commit.refusesClaim(response)) {
            pending.admission().release(true);
            askAgain(pending);
        } else {
            pending.admission().release(false);
            finish(pending, pending.commit().answer(response));
        }
        sendWhatIsReady();
    }

    /**
     * Until the fence has passed the coordinator admits nothing; only an identity that is refused again needs a pause. After the deadline
     * the coordinator is asked once more: a member that was removed must hear that. If it was only told to try again it would do so when
     * it has come back, at its new epoch, and overwrite what its successor has committed.
     */
    private void askAgain(PendingCommit pending) {
        pending.stage = Stage.ASKING;
        boolean overdue = coordinator.isOver(pending.deadlineNanos);
        if (overdue && pending.wasOverdue) {
            finish(pending, pending.commit().refusal(Errors.COORDINATOR_NOT_AVAILABLE));
        } else {
            pending.wasOverdue = overdue;
            coordinator.pause(overdue ? 0 : pending.fences++, () -> ask(pending));
        }
    }

    private void finish(PendingCommit pending, OffsetCommitResponseData answer) {
        queue.remove(pending);
        pending.answer.complete(answer);
    }

    private void fail(PendingCommit pending, Throwable failure) {
        queue.remove(pending);
        pending.answer.completeExceptionally(failure);
    }

    private enum Stage {
        NAMING,
        ASKING,
        READY,
        SENT
    }

    /** A commit's place among those of its group. */
    private static final class PendingCommit {
        private final CompletableFuture<OffsetCommitResponseData> answer = new CompletableFuture<>();
        private final long deadlineNanos;
        private final BooleanSupplier refusedEarly;
        private Optional<Commit> commit = Optional.empty();
        private Stage stage = Stage.NAMING;
        private Optional<CommitAdmission> admission = Optional.empty();
        private Optional<ClaimIdentity> identity = Optional.empty();
        private int fences;
        /** Whether the coordinator was asked after the deadline. */
        private boolean wasOverdue;

        PendingCommit(long deadlineNanos, BooleanSupplier refusedEarly) {
            this.refusedEarly = refusedEarly;
            this.deadlineNanos = deadlineNanos;
        }

        Commit commit() {
            return commit.orElseThrow();
        }

        CommitAdmission admission() {
            return admission.orElseThrow();
        }
    }
}
