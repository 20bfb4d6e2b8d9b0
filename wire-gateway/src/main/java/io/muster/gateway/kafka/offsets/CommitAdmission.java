package io.muster.gateway.kafka.offsets;

import io.muster.core.message.CommitCommand;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.TransactionalProducer;
import java.util.Optional;

/**
 * One entry of the coordinator's ledger, from the gateway's request until it is settled. It is settled once no commit uses it and no
 * later one may. Used on the connection's thread only.
 */
final class CommitAdmission {
    private final RetryingCoordinator coordinator;
    private final CommitCommand.Admit request;
    private final boolean wasShared;
    private Optional<ClaimIdentity> identity = Optional.empty();
    private Optional<TransactionalProducer> producer = Optional.empty();
    private int commitsInFlight = 1;
    private boolean shared;
    private boolean claimRefused;

    /** @param shared whether later commits may use it, too */
    CommitAdmission(RetryingCoordinator coordinator, CommitCommand.Admit request, boolean shared) {
        this.coordinator = coordinator;
        this.request = request;
        this.shared = shared;
        this.wasShared = shared;
    }

    /** Whether it was made for a member that commits often. */
    boolean wasShared() {
        return wasShared;
    }

    CommitCommand.Admit request() {
        return request;
    }

    /** What commits carry upstream; empty until the coordinator has granted the admission. */
    Optional<ClaimIdentity> identity() {
        return identity;
    }

    void onGranted(ClaimIdentity claim) {
        identity = Optional.of(claim);
    }

    /** The broker has accepted a transactional commit. */
    void onAccepted(TransactionalProducer committer) {
        producer = Optional.of(committer);
    }

    /** Whether later commits may use it once the coordinator grants it. */
    boolean isSharedAndPending() {
        return shared && identity.isEmpty();
    }

    /** Counts one more commit in flight, if the admission is shared and covers it. */
    boolean tryUse(Commit commit) {
        if (!shared || identity.isEmpty() || !commit.isCoveredBy(request)) {
            return false;
        }
        commitsInFlight++;
        return true;
    }

    /**
     * A commit was answered by the broker, or will never be sent. A commit whose outcome is unknown is never released: its admission
     * stays in the ledger until a fence passes.
     *
     * @param refused whether the broker refused the claim's identity
     */
    void release(boolean refused) {
        claimRefused |= refused;
        shared &= !refused;
        commitsInFlight--;
        settleIfUnused();
    }

    /** No later commit may use it. */
    void end() {
        if (shared) {
            shared = false;
            settleIfUnused();
        }
    }

    private void settleIfUnused() {
        if (!shared && commitsInFlight == 0) {
            coordinator.settle(
                    new CommitCommand.Settled(request.groupId(), request.admissionId(), claimRefused, producer));
        }
    }
}
