package io.muster.core.state;

import static io.muster.core.state.LeaderMemory.NEVER;

import io.muster.core.message.BrokerOperation;
import io.muster.core.value.claim.OffsetsDigest;
import java.util.Optional;

/**
 * Where the claim stands beyond what the log keeps. It runs one operation at a time, and what it knows of an operation ends with
 * it: otherwise {@code ClaimPhase} would admit members or commits on the strength of a join or fence that is over. The invariants
 * do not depend on which outcome a gateway reports.
 *
 * @param operation the operation that is under way; never a {@code Prioritize}, which only moves the running join ahead
 * @param wanted what to ask of upstream next, once it can be asked
 * @param firstJoin how far the first join has come; it has a stage only while an operation is under way
 * @param deletion admission id of the offset deletion for which the claim is suspended
 * @param retryArmed whether nothing is asked of upstream before the retry timer fires
 * @param releaseArmed whether the timer runs after which an empty group is given up
 * @param listing what the brokers show as the claim's partitions; an update is {@code SENT} only while an operation is under way
 * @param failures what went wrong lately
 */
public record ClaimProgress(
        Optional<BrokerOperation> operation,
        Wanted wanted,
        FirstJoin firstJoin,
        Optional<String> deletion,
        boolean retryArmed,
        boolean releaseArmed,
        RetentionRestart retention,
        ClaimListing listing,
        ClaimFailures failures) {
    public static final ClaimProgress IDLE = new ClaimProgress(
            Optional.empty(),
            Wanted.NOTHING,
            FirstJoin.NONE,
            Optional.empty(),
            false,
            false,
            RetentionRestart.NONE,
            ClaimListing.NONE,
            ClaimFailures.NONE);

    public ClaimProgress {
        if (operation.orElse(null) instanceof BrokerOperation.Prioritize) {
            throw new IllegalStateException("a request to prioritize the join has replaced it");
        }
        if (operation.isEmpty() && firstJoin.stage() != FirstJoin.Stage.NONE) {
            throw new IllegalStateException("a join is " + firstJoin.stage() + ", but none is under way");
        }
        if (operation.isEmpty() && listing.update() == ClaimListing.Update.SENT) {
            throw new IllegalStateException("an update of the listing is sent, but no fence is under way");
        }
    }

    /** What a claim needs of upstream. */
    public enum Wanted {
        NOTHING,
        JOIN,
        FENCE,
        LEAVE
    }

    public ClaimProgress started(BrokerOperation next) {
        return withOperation(Optional.of(next)).wanting(Wanted.NOTHING);
    }

    /** Nothing is under way any more. The listing must already show the outcome. */
    public ClaimProgress ended() {
        return withFirstJoin(firstJoin.at(FirstJoin.Stage.NONE)).withOperation(Optional.empty());
    }

    private ClaimProgress withOperation(Optional<BrokerOperation> next) {
        return new ClaimProgress(
                next, wanted, firstJoin, deletion, retryArmed, releaseArmed, retention, listing, failures);
    }

    public ClaimProgress wanting(Wanted next) {
        return new ClaimProgress(
                operation, next, firstJoin, deletion, retryArmed, releaseArmed, retention, listing, failures);
    }

    /** Whether the operation under way is of this kind. */
    public boolean isRunning(Class<? extends BrokerOperation> kind) {
        return kind.isInstance(operation.orElse(null));
    }

    /** Whether no operation is under way or wanted. */
    public boolean isQuiet() {
        return operation.isEmpty() && wanted == Wanted.NOTHING;
    }

    public boolean locked() {
        return firstJoin.stage() == FirstJoin.Stage.LOCKED;
    }

    public ClaimProgress withFirstJoin(FirstJoin next) {
        return new ClaimProgress(
                operation, wanted, next, deletion, retryArmed, releaseArmed, retention, listing, failures);
    }

    public ClaimProgress withDeletion(Optional<String> next) {
        return new ClaimProgress(
                operation, wanted, firstJoin, next, retryArmed, releaseArmed, retention, listing, failures);
    }

    public ClaimProgress withRetryArmed(boolean next) {
        return new ClaimProgress(
                operation, wanted, firstJoin, deletion, next, releaseArmed, retention, listing, failures);
    }

    public ClaimProgress withReleaseArmed(boolean next) {
        return new ClaimProgress(
                operation, wanted, firstJoin, deletion, retryArmed, next, retention, listing, failures);
    }

    public ClaimProgress withRetention(RetentionRestart next) {
        return new ClaimProgress(
                operation, wanted, firstJoin, deletion, retryArmed, releaseArmed, next, listing, failures);
    }

    public ClaimProgress withListing(ClaimListing next) {
        return new ClaimProgress(
                operation, wanted, firstJoin, deletion, retryArmed, releaseArmed, retention, next, failures);
    }

    public ClaimProgress withFailures(ClaimFailures next) {
        return new ClaimProgress(
                operation, wanted, firstJoin, deletion, retryArmed, releaseArmed, retention, listing, next);
    }

    /**
     * How far the first join of a claim has come.
     *
     * @param servedOn the offsets that the group had when it was found vacant; known while members are served before the claim
     */
    public record FirstJoin(Stage stage, OffsetsDigest servedOn) {
        public static final FirstJoin NONE = new FirstJoin(Stage.NONE, OffsetsDigest.UNKNOWN);

        /** What is known of the try that is under way. */
        public enum Stage {
            /** None is, or it has reported nothing. */
            NONE,
            /** It waits behind the joins that somebody needs. */
            DEFERRED,
            /** It was deferred, and somebody needs it now. */
            PRIORITIZED,
            /** Upstream lists our member. */
            LOCKED
        }

        public FirstJoin at(Stage next) {
            return new FirstJoin(next, servedOn);
        }
    }

    /**
     * The last restart of the brokers' offset retention for an empty group.
     *
     * @param brief whether the claim is taken only to restart it
     * @param atMillis when the claim last left, or tried to restart it
     * @param joinBeganAtMillis when the claim's last join began
     */
    public record RetentionRestart(boolean brief, long atMillis, long joinBeganAtMillis) {
        public static final RetentionRestart NONE = new RetentionRestart(false, NEVER, NEVER);
    }
}
