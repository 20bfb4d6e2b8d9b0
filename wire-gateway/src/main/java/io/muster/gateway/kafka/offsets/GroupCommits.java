package io.muster.gateway.kafka.offsets;

import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.core.value.claim.ClaimIdentity;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.Errors;

/**
 * The commits of one connection and group, in the client's order. Each is admitted by the coordinator and then sent under the claim;
 * one identity is in flight at a time. When upstream refuses an identity because a fence overtook the commit, it is admitted again,
 * and all later ones wait behind it. A commit with a retriable error is tried again for as long as the client would wait.
 * Used on the connection's thread only.
 */
final class GroupCommits {
    /** Errors that say that the member's epoch is too old for some of the partitions (KIP-1251). */
    private static final Set<Errors> DEPENDS_ON_PARTITIONS =
            EnumSet.of(Errors.STALE_MEMBER_EPOCH, Errors.ILLEGAL_GENERATION);

    /** The broker's errors after which a client sends the same commit again. */
    private static final Set<Errors> REPEATED = EnumSet.of(
            Errors.COORDINATOR_LOAD_IN_PROGRESS,
            Errors.COORDINATOR_NOT_AVAILABLE,
            Errors.NOT_COORDINATOR,
            Errors.REQUEST_TIMED_OUT);

    /** So many unanswered commits from one second overlap for any client, or a distant broker would limit their rate. */
    static final int FREQUENT_PER_SECOND = 5;

    private final RetryingCoordinator coordinator;
    private final ClientUpstream upstream;
    private final ConnectionAdmissions admissions;
    private final boolean overlaps;
    private final List<PendingCommit> queue = new ArrayList<>(1);

    /** @param overlaps see {@link OffsetRequests#avoidOverlap} */
    GroupCommits(
            RetryingCoordinator coordinator,
            ClientUpstream upstream,
            ConnectionAdmissions admissions,
            boolean overlaps) {
        this.overlaps = overlaps;
        this.coordinator = coordinator;
        this.upstream = upstream;
        this.admissions = admissions;
    }

    /**
     * Queues a commit, and returns the answer for the client.
     *
     * @param named completes when the names of the commit's topics are known
     * @param deadlineNanos until when it is tried again, on the clock of the connection's thread
     * @param needsAdmission whether the group may be Muster's, so that its coordinator is asked
     * @param refusedEarly whether the client has already got an error, after which the commit is not sent
     */
    CompletableFuture<OffsetCommitResponseData> submit(
            CompletableFuture<Commit> named, long deadlineNanos, boolean needsAdmission, BooleanSupplier refusedEarly) {
        PendingCommit pending = new PendingCommit(deadlineNanos, refusedEarly);
        queue.add(pending);
        var _ = named.whenComplete((commit, failure) -> onTopicsResolved(pending, commit, failure, needsAdmission));
        return pending.answer;
    }

    /** Whether all commits are answered. */
    boolean isEmpty() {
        return queue.isEmpty();
    }

    private void onTopicsResolved(PendingCommit pending, Commit commit, Throwable failure, boolean needsAdmission) {
        if (failure != null) {
            fail(pending, failure);
        } else if (needsAdmission) {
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
        if (admission.grant().isPresent()) {
            onGranted(pending, admission.grant().get());
        } else {
            pending.stage = Stage.AWAITING_ADMISSION;
            var _ = admissions
                    .request(admission, pending.deadlineNanos, pending.refusedEarly)
                    .thenAccept(response -> onAdmission(pending, response));
        }
    }

    private void onAdmission(PendingCommit pending, Response response) {
        if (response instanceof Response.CommitAdmitted admitted) {
            pending.admission().onGranted(admitted);
            onGranted(pending, admitted);
        } else {
            admissions.end(pending.commit().groupId());
            onNotAdmitted(pending, response);
        }
        sendWhatIsReady();
    }

    private void onGranted(PendingCommit pending, Response.CommitAdmitted admitted) {
        pending.onGranted(admitted);
        if (admitted.renewsSession()) {
            coordinator.onCommit(pending.commit().groupId(), pending.commit().memberId());
        }
    }

    private void onNotAdmitted(PendingCommit pending, Response response) {
        if (response instanceof Response.CommitRefused refused && !refused.claimed()) {
            pending.identity = Optional.empty();
            pending.stage = Stage.READY;
        } else if (response instanceof Response.CommitRefused refused
                && refused.error() == GroupError.CONNECTION_SUPERSEDED) {
            // The client must open a new connection.
            fail(pending, new CancellationException("the member has committed by a connection that was opened later"));
        } else if (RetryingCoordinator.isRetriable(response)) {
            // The outcome of the last try may be unknown, so that it counts as in flight.
            pending.admission().release(false);
            finish(pending, pending.commit().refusal(errorOf(response)));
        } else if (response instanceof Response.CommitRefused refused) {
            probeBeforeRefusing(pending, refused);
        } else {
            finish(pending, pending.commit().refusal(errorOf(response)));
        }
    }

    /** The coordinator's errors carry Kafka's names. */
    private static Errors errorOf(Response response) {
        return switch (response) {
            case Response.CommitRefused refused ->
                Errors.valueOf(refused.error().name());
            case Response.Refused refused -> Errors.valueOf(refused.error().name());
            default -> Errors.COORDINATOR_NOT_AVAILABLE;
        };
    }

    /** Sends commits in order, until one waits for the coordinator or for those before it. */
    private void sendWhatIsReady() {
        Optional<PendingCommit> next = nextToSend();
        while (next.isPresent()) {
            if (next.get().refusedEarly.getAsBoolean() || next.get().errorBefore.isPresent()) {
                drop(next.get());
            } else {
                send(next.get());
            }
            next = nextToSend();
        }
    }

    private Optional<PendingCommit> nextToSend() {
        for (PendingCommit pending : queue) {
            if (pending.stage == Stage.RESOLVING_TOPICS || pending.stage == Stage.AWAITING_ADMISSION) {
                return Optional.empty();
            }
            if (pending.stage == Stage.READY) {
                return waitsForOneInFlight(pending) ? Optional.empty() : Optional.of(pending);
            }
        }
        return Optional.empty();
    }

    private boolean waitsForOneInFlight(PendingCommit next) {
        boolean goesAlone = !overlaps && !arePilingUp();
        for (PendingCommit other : queue) {
            if (other.stage == Stage.SENT && (goesAlone || !other.identity.equals(next.identity))) {
                return true;
            }
        }
        return false;
    }

    /** Deadlines are as far apart as arrivals. */
    private boolean arePilingUp() {
        int count = queue.size();
        return count >= FREQUENT_PER_SECOND
                && queue.get(count - 1).deadlineNanos - queue.get(count - FREQUENT_PER_SECOND).deadlineNanos
                        < TimeUnit.SECONDS.toNanos(1);
    }

    /** The client may have gone on through an older connection, which the coordinator would not prefer to this one. */
    private void drop(PendingCommit pending) {
        if (pending.identity.isPresent()) {
            pending.admission().release(false);
        }
        finish(pending, pending.commit().refusal(pending.errorBefore.orElse(Errors.COORDINATOR_NOT_AVAILABLE)));
    }

    private void send(PendingCommit pending) {
        pending.stage = Stage.SENT;
        Commit commit = pending.commit();
        CompletableFuture<OffsetCommitResponseData> response = pending.identity
                .map(identity -> commit.sendAs(identity, upstream))
                .orElseGet(() -> commit.sendUnchanged(upstream));
        var _ = response.whenComplete((answer, failure) -> onBrokerResponse(pending, answer, failure));
    }

    /**
     * As in Kafka, the broker's errors (permissions, unknown topics) come before the coordinator's. So a refused commit is sent under
     * an identity that stores nothing, and its epoch is validated on the remaining partitions.
     */
    private void probeBeforeRefusing(PendingCommit pending, Response.CommitRefused refused) {
        pending.stage = Stage.SENT;
        pending.identity = Optional.of(Commit.PROBE_IDENTITY);
        var _ = pending.commit()
                .sendAs(Commit.PROBE_IDENTITY, upstream)
                .whenComplete((response, failure) -> onProbeResponse(pending, refused, response, failure));
    }

    private void onProbeResponse(
            PendingCommit pending,
            Response.CommitRefused refused,
            OffsetCommitResponseData response,
            Throwable failure) {
        Errors error = errorOf(refused);
        if (failure != null) {
            fail(pending, failure);
        } else {
            Optional<Commit> fewer = DEPENDS_ON_PARTITIONS.contains(error)
                    ? pending.commit().withoutRejectedPartitions(response)
                    : Optional.empty();
            if (fewer.isPresent()) {
                pending.commit = fewer;
                ask(pending);
            } else if (!refused.ignorable().isEmpty()
                    && (Commit.refusesClaim(response)
                            || errorsIn(response).allMatch(Errors.UNKNOWN_TOPIC_ID::equals))) {
                pending.ignore(refused.ignorable());
                ask(pending);
            } else {
                finish(pending, pending.commit().refusal(error, response));
            }
        }
        sendWhatIsReady();
    }

    private void onBrokerResponse(PendingCommit pending, OffsetCommitResponseData response, Throwable failure) {
        if (failure != null) {
            // Upstream may still store it: it stays counted until a fence passes.
            pending.admission.ifPresent(CommitAdmission::end);
            fail(pending, failure);
        } else if (pending.identity.isEmpty()) {
            finish(pending, pending.commit().answer(response));
        } else if (Commit.refusesClaim(response)) {
            pending.admission().release(true);
            askAgain(pending);
        } else if (waitsForLoading(response)) {
            pending.admission().release(false);
            askAgain(pending);
        } else {
            pending.commit().acceptedProducer(response).ifPresent(pending.admission()::onAccepted);
            pending.admission().release(false);
            finish(pending, pending.commit().answer(response));
        }
        sendWhatIsReady();
    }

    /**
     * Until the fence has passed the coordinator admits nothing; only an identity that is refused again needs a pause. After the deadline
     * the coordinator is asked once more: a member that was removed must learn that. With a retriable error it would try again when
     * it has come back, at its new epoch, and overwrite what its successor has committed.
     */
    private void askAgain(PendingCommit pending) {
        pending.admission().end();
        pending.stage = Stage.AWAITING_ADMISSION;
        boolean overdue = coordinator.isPast(pending.deadlineNanos);
        if ((overdue && pending.wasOverdue) || pending.refusedEarly.getAsBoolean()) {
            finish(pending, pending.commit().refusal(Errors.COORDINATOR_NOT_AVAILABLE));
        } else {
            pending.wasOverdue = overdue;
            coordinator.pause(overdue ? 0 : pending.fences++, () -> {
                admit(pending, admissions.of(pending.commit()));
                sendWhatIsReady();
            });
        }
    }

    /**
     * librdkafka gives up on a commit after two quick retries. Unlike on Kafka, its heartbeats go on while a broker loads the offsets, so it
     * would revoke partitions without having committed. No later commit may be on its way, or this one would overwrite it.
     */
    private boolean waitsForLoading(OffsetCommitResponseData response) {
        return !overlaps
                && errorsIn(response).anyMatch(Errors.COORDINATOR_LOAD_IN_PROGRESS::equals)
                && queue.stream().filter(other -> other.stage == Stage.SENT).count() == 1;
    }

    private static Stream<Errors> errorsIn(OffsetCommitResponseData response) {
        return response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(partition -> Errors.forCode(partition.errorCode()));
    }

    /** The client repeats its failed commits in order, so those behind a failed one must fail too. See {@link OffsetRequests#avoidOverlap}. */
    private void refuseLaterIfRepeated(PendingCommit failed, OffsetCommitResponseData response) {
        // Behind one that was refused earlier may be its own repetition.
        boolean isNew = failed.errorBefore.isEmpty() && !failed.refusedEarly.getAsBoolean();
        if (!overlaps && isNew && queue.size() > 1) {
            errorsIn(response)
                    .filter(REPEATED::contains)
                    .findFirst()
                    .ifPresent(error -> queue.forEach(later -> later.errorBefore = Optional.of(error)));
        }
    }

    private void finish(PendingCommit pending, OffsetCommitResponseData answer) {
        refuseLaterIfRepeated(pending, answer);
        queue.remove(pending);
        pending.commit().excuseDeleted(pending.obsolete, answer);
        pending.ignored.forEach(answer.topics()::add);
        pending.answer.complete(answer);
    }

    private void fail(PendingCommit pending, Throwable failure) {
        queue.remove(pending);
        pending.answer.completeExceptionally(failure);
    }

    /** A commit passes these in order, and goes back to AWAITING_ADMISSION if the broker refuses the claim's identity. */
    private enum Stage {
        RESOLVING_TOPICS,
        AWAITING_ADMISSION,
        READY,
        SENT
    }

    /** A commit's place among those of its group. */
    private static final class PendingCommit {
        private final CompletableFuture<OffsetCommitResponseData> answer = new CompletableFuture<>();
        private final long deadlineNanos;
        private final BooleanSupplier refusedEarly;
        private final List<OffsetCommitResponseTopic> ignored = new ArrayList<>(0);
        private Optional<Commit> commit = Optional.empty();
        private Stage stage = Stage.RESOLVING_TOPICS;
        private Optional<CommitAdmission> admission = Optional.empty();
        private Optional<ClaimIdentity> identity = Optional.empty();
        private Set<UUID> obsolete = Set.of();
        /** The error of an earlier commit, which this one gets instead of being sent. */
        private Optional<Errors> errorBefore = Optional.empty();

        private int fences;
        /** Whether the coordinator was asked after the deadline. */
        private boolean wasOverdue;

        PendingCommit(long deadlineNanos, BooleanSupplier refusedEarly) {
            this.refusedEarly = refusedEarly;
            this.deadlineNanos = deadlineNanos;
        }

        void onGranted(Response.CommitAdmitted admitted) {
            if (!admitted.recreated().isEmpty()) {
                commit = Optional.of(commit().fromTheStart(admitted.recreated()));
            }
            obsolete = admitted.obsolete().byKey().keySet();
            identity = Optional.of(admitted.identity());
            stage = Stage.READY;
        }

        /** These partitions are answered without an error, and not sent. */
        void ignore(Set<TopicPartition> partitions) {
            ignored.addAll(
                    commit().only(partitions::contains).refusal(Errors.NONE).topics());
            commit = Optional.of(commit().only(partition -> !partitions.contains(partition)));
        }

        Commit commit() {
            return commit.orElseThrow();
        }

        CommitAdmission admission() {
            return admission.orElseThrow();
        }
    }
}
