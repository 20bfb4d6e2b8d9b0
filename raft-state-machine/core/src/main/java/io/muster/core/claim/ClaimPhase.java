package io.muster.core.claim;

import io.muster.core.message.BrokerOperation;
import io.muster.core.state.ClaimListing.Update;
import io.muster.core.state.ClaimProgress;
import io.muster.core.state.ClaimProgress.Wanted;
import io.muster.core.state.CommitLedger;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.LeaderMemory;
import io.muster.core.value.claim.Claim;

/**
 * The state of a group's claim, derived from the log and from the leader's memory (ADR 3).
 *
 * <pre>
 *                        +-- DEFERRED --+      INHERITED (after a change of leader)
 *                        |              v          v
 * UNCLAIMED --> JOINING -+-----------> HELD <-> FENCING
 *     ^                  |              ^ |        |
 *     |                  +--- LOCKED ---+ v        v
 *     +------------------------------- LEAVING    LOST --> EXPOSED
 *                                         v        ^
 *                                     SUSPENDED ---+
 * </pre>
 *
 * A join leads from SUSPENDED, LOST and EXPOSED back to HELD. Any phase with members becomes EXPOSED once the broker
 * shows that other clients can join the group, or could have. It stays so until the members have given up their partitions.
 *
 * <pre>
 * phase       joins   hand-overs      commits               members' partitions
 * UNCLAIMED   wait    -               the brokers decide    -
 * JOINING     wait    no              wait                  kept
 * DEFERRED    yes     yes             wait                  kept
 * LOCKED      yes     yes             wait                  kept
 * INHERITED   yes     no              wait unless routine   kept
 * HELD        yes     if settled      admitted              kept
 * FENCING     yes     if settled      wait                  kept
 * LEAVING     wait    no              wait                  kept
 * SUSPENDED   wait    no              wait                  kept
 * LOST        wait    no              wait                  kept
 * EXPOSED     wait    no              refused if a member's revoked
 * </pre>
 *
 * A partition is settled if no other member has an admission for it.
 */
enum ClaimPhase {
    /** The group has no members, and no claim is held or being taken. */
    UNCLAIMED,
    /** The claim is being taken, which may include an upgrade of the classic group. */
    JOINING,
    /** The group was vacant at the broker, so its members are served while the join waits for its turn (ADR 5). */
    DEFERRED,
    /** The broker lists our member, which keeps others out, but has not answered the join yet. */
    LOCKED,
    /** An earlier leader held the claim. Its commits in flight are unknown until this one has fenced. */
    INHERITED,
    /** The claim's identity is valid, and the ledger has every commit that may carry it. It is provisional while the join runs. */
    HELD,
    /** Somebody needs a fence, which is due or under way. */
    FENCING,
    /** The claim leaves once the commits in flight are settled or fenced. */
    LEAVING,
    /** The claim has left a group with members for a moment, so that offsets can be deleted. */
    SUSPENDED,
    /** The claim has to be taken again. Nothing shows yet that other clients could join. */
    LOST,
    /** The claim is lost, and other clients may have used the group. */
    EXPOSED;

    /** Costs O(1). */
    static ClaimPhase of(Group group, LeaderMemory memory) {
        ClaimProgress progress = memory.claim();
        if (group.claim() instanceof Claim.Held) {
            return ofHeld(progress, memory.commits());
        }
        if (progress.locked()) {
            return LOCKED;
        }
        boolean beingTaken = group.typed().migration().isUpgrading()
                || (progress.operation().isPresent() && !progress.isRunning(BrokerOperation.CheckExistence.class));
        if (!beingTaken && group.typed().isEmpty()) {
            return UNCLAIMED;
        }
        if (group.claim() instanceof Claim.Lost lost) {
            return switch (lost.kind()) {
                case SUSPENDED -> SUSPENDED;
                case UNCONFIRMED -> LOST;
                case OPEN -> EXPOSED;
            };
        }
        return progress.firstJoin().servedOn().isKnown() ? DEFERRED : JOINING;
    }

    /** The phase of the group as drafted so far. */
    static ClaimPhase of(GroupDraft draft) {
        return of(draft.group(), draft.memory());
    }

    private static ClaimPhase ofHeld(ClaimProgress progress, CommitLedger ledger) {
        if (progress.wanted() == Wanted.LEAVE || progress.isRunning(BrokerOperation.Leave.class)) {
            return LEAVING;
        }
        if (!ledger.known()) {
            return INHERITED;
        }
        // Nobody waits for the end of the first join, or for a fence that only updates the claim's assignment. A commit
        // that either overtakes is admitted again.
        boolean fencing = progress.operation().isPresent()
                && !progress.isRunning(BrokerOperation.Heartbeat.class)
                && !progress.isRunning(BrokerOperation.Join.class)
                && progress.listing().update() != Update.SENT;
        return fencing || progress.wanted() == Wanted.FENCE ? FENCING : HELD;
    }

    /** Whether the log has an identity for the claim. */
    boolean hasIdentity() {
        return switch (this) {
            case INHERITED, HELD, FENCING, LEAVING -> true;
            case UNCLAIMED, JOINING, DEFERRED, LOCKED, SUSPENDED, LOST, EXPOSED -> false;
        };
    }

    boolean allowsJoins() {
        return switch (this) {
            case DEFERRED, LOCKED, INHERITED, HELD, FENCING -> true;
            case UNCLAIMED, JOINING, LEAVING, SUSPENDED, LOST, EXPOSED -> false;
        };
    }

    /** Whether a settled partition may go to another member. */
    boolean allowsHandOvers() {
        return switch (this) {
            case DEFERRED, LOCKED, HELD, FENCING -> true;
            case UNCLAIMED, JOINING, INHERITED, LEAVING, SUSPENDED, LOST, EXPOSED -> false;
        };
    }
}
