package io.muster.gateway.kafka.offsets;

import io.muster.core.message.CommitCommand;
import io.muster.core.message.Response;
import io.muster.core.value.claim.TransactionalProducer;
import java.util.Optional;

/**
 * One entry of the coordinator's ledger, from the gateway's request until it is settled. It is settled once no commit uses it and no
 * later one may. Used on the connection's thread only.
 */
final class CommitAdmission {
    private final RetryingCoordinator coordinator;
    private final CommitCommand.Admit request;
    private Optional<Response.CommitAdmitted> grant = Optional.empty();
    private Optional<TransactionalProducer> producer = Optional.empty();
    private int commitsInFlight = 1;
    private boolean standing;
    private boolean claimRefused;
    private boolean used = true;

    CommitAdmission(RetryingCoordinator coordinator, CommitCommand.Admit request) {
        this.coordinator = coordinator;
        this.request = request;
        this.standing = request.standing();
    }

    CommitCommand.Admit request() {
        return request;
    }

    /** Empty until the coordinator has answered. */
    Optional<Response.CommitAdmitted> grant() {
        return grant;
    }

    void onGranted(Response.CommitAdmitted admitted) {
        grant = Optional.of(admitted);
        standing &= !admitted.standsFor().isEmpty();
    }

    /** The broker has accepted a transactional commit. */
    void onAccepted(TransactionalProducer committer) {
        producer = Optional.of(committer);
    }

    /** Whether it stands for this commit's member at that epoch, or may once it is granted. */
    boolean isForSenderOf(Commit commit) {
        return standing && commit.isLike(request);
    }

    /** Counts one more commit of its sender in flight, if it is granted and covers the partitions. */
    boolean tryUse(Commit commit) {
        if (grant.isEmpty() || !commit.isWithin(grant.get().standsFor())) {
            return false;
        }
        commitsInFlight++;
        used = true;
        return true;
    }

    /** Ends it unless a commit has used it since the last call. Returns whether it has ended. */
    boolean endIfIdle() {
        if (!used) {
            end();
        }
        used = false;
        return !standing;
    }

    /**
     * A commit was answered by the broker, or will never be sent. A commit whose outcome is unknown is never released: its admission
     * stays in the ledger until a fence passes.
     *
     * @param refused whether the broker refused the claim's identity
     */
    void release(boolean refused) {
        claimRefused |= refused;
        standing &= !refused;
        commitsInFlight--;
        settleIfUnused();
    }

    /** No later commit may use it. */
    void end() {
        if (standing) {
            standing = false;
            settleIfUnused();
        }
    }

    private void settleIfUnused() {
        if (!standing && commitsInFlight == 0) {
            coordinator.report(
                    new CommitCommand.Settled(request.groupId(), request.admissionId(), claimRefused, producer));
        }
    }
}
