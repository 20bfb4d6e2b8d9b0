package io.muster.gateway.kafka.offsets;

import io.muster.core.message.CommitCommand;
import io.muster.core.value.ClaimIdentity;
import java.util.Optional;

/**
 * One entry of the coordinator's ledger, from the gateway's request until it is settled. It is settled once no commit uses it and no
 * later one may. Used on the connection's thread only.
 */
final class CommitAdmission {
    private final PatientCoordinator coordinator;
    private final CommitCommand.Admit asked;
    private Optional<ClaimIdentity> identity = Optional.empty();
    private int commitsInFlight = 1;
    private boolean standing;
    private boolean claimRefused;

    /** @param standing whether later commits may use it, too */
    CommitAdmission(PatientCoordinator coordinator, CommitCommand.Admit asked, boolean standing) {
        this.coordinator = coordinator;
        this.asked = asked;
        this.standing = standing;
    }

    CommitCommand.Admit asked() {
        return asked;
    }

    /** What commits carry upstream; empty until the coordinator has granted the admission. */
    Optional<ClaimIdentity> identity() {
        return identity;
    }

    void granted(ClaimIdentity claim) {
        identity = Optional.of(claim);
    }

    /** Whether it will stand once the coordinator grants it. */
    boolean isAboutToStand() {
        return standing && identity.isEmpty();
    }

    /** Counts one more commit in flight, if the admission stands and covers it. */
    boolean tryUse(Commit commit) {
        if (!standing || identity.isEmpty() || !commit.isCoveredBy(asked)) {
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
            coordinator.settle(new CommitCommand.Settled(asked.groupId(), asked.admissionId(), claimRefused));
        }
    }
}
