package io.muster.core.group;

import io.muster.core.collection.Partitions;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOperation.ReadOffsets;
import io.muster.core.message.BrokerOperation.SetOffsets;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.Effect;
import io.muster.core.message.InternalCommand;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.MemberConnections;
import io.muster.core.state.OwnRequest;
import io.muster.core.value.Backoff;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.ClaimIdentity;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * How a group's leader reads and commits offsets itself. A commit is sent only when no other commit of its partitions can still be stored.
 * It then has an admission like a member's. If its outcome is unknown, the admission stays, so a fence comes before the next try or owner.
 *
 * <p>A method that must wait for other commits does nothing but hasten them. Its caller tries again in the next decision.
 */
public record OwnOffsets(ClaimRules claims, GroupDraft draft, OwnRequest.Purpose purpose) {
    /** Hears how a request has ended. */
    public interface Listener {
        /** If this method does not {@link #commit}, the read's admission ends. */
        void onRead(ReadOffsets asked, BrokerOutcome.OffsetsRead read);

        void onCommitted(SetOffsets commit);

        /** Another try would not help. */
        void onRefused(BrokerOperation operation, String reason);

        void onUnavailable(String reason);
    }

    /** Whether the operation's admission must stay after this outcome. */
    public static boolean mayStillBeStored(BrokerOperation operation, BrokerOutcome outcome) {
        return operation instanceof SetOffsets
                && !(outcome instanceof BrokerOutcome.OffsetsSet || outcome instanceof BrokerOutcome.OffsetsRefused);
    }

    /** Whether no request is under way, and no back-off either. */
    public boolean isReady() {
        return request().operation().isEmpty() && !request().backingOff();
    }

    public boolean hasFailed() {
        return !request().error().isEmpty();
    }

    /** Reads at once, while members may be committing. */
    public void look(ReadOffsets read) {
        send(read, Optional.empty());
    }

    /** Reads once no commit of the partitions is in flight. The caller must keep new ones out, as a pause does. */
    public void read(Partitions<String> partitions, Supplier<ReadOffsets> read) {
        claims.awaitExclusive(draft, partitions).ifPresent(identity -> look(read.get()));
    }

    /**
     * Like {@link #read}, but an admission keeps the members' commits out until the read, or the commit that follows it, has ended.
     *
     * @param areHeld whether members have some of the partitions
     */
    public void lockAndRead(Partitions<String> partitions, boolean areHeld, Supplier<ReadOffsets> read) {
        claims.awaitExclusive(draft, partitions).ifPresent(identity -> {
            if (areHeld) {
                MemberConnections.setUnrecordedCommits(draft, true);
            }
            claims.admitOwnCommit(draft, partitions, locks());
            send(read.get(), Optional.of(identity));
        });
    }

    /** Commits under the admission of the read that has just been answered, or else once no commit of the partitions is in flight. */
    public void commit(Partitions<String> partitions, Function<ClaimIdentity, SetOffsets> commit) {
        request()
                .admitted()
                .or(() -> admit(partitions))
                .ifPresent(identity -> send(commit.apply(identity), Optional.of(identity)));
    }

    /** Ignores the report of any operation that this purpose does not wait for. */
    public void onReport(InternalCommand.BrokersAnswered report, Listener listener) {
        BrokerOperation operation = report.operation();
        BrokerOutcome outcome = report.outcome();
        OwnRequest asking = request();
        if (!asking.operation().equals(Optional.of(operation))) {
            return;
        }
        remember(asking.answered());
        if (operation instanceof ReadOffsets asked && outcome instanceof BrokerOutcome.OffsetsRead read) {
            listener.onRead(asked, read);
        } else if (operation instanceof SetOffsets commit && outcome instanceof BrokerOutcome.OffsetsSet) {
            listener.onCommitted(commit);
        } else if (outcome instanceof BrokerOutcome.OffsetsRefused refused) {
            listener.onRefused(operation, refused.detail());
        } else if (outcome instanceof BrokerOutcome.Unavailable unavailable) {
            listener.onUnavailable(unavailable.detail());
        } else {
            throw new IllegalStateException(operation + " cannot end as " + outcome);
        }
        if (request().operation().isPresent()) {
            return; // a commit follows the read
        }
        if (asking.admitted().isPresent() && !mayStillBeStored(operation, outcome)) {
            claims.settleOwnCommit(draft, locks());
        }
        if (!request().backingOff()) {
            remember(OwnRequest.IDLE);
        }
    }

    /** For a {@link Listener}. The timer's handler must call {@link #endBackoff}. */
    public void backOff(String error, TimerKey timer, Backoff backoff) {
        remember(request().failed(error));
        draft.arm(timer, backoff.delayMillis(request().failures()), 0);
    }

    public void endBackoff() {
        remember(request().afterBackoff());
    }

    /** Forgets the failures and the request under way. A commit keeps its admission, because it may still reach the broker. */
    public void abandon() {
        if (request().admitted().isPresent()
                && request().operation().filter(ReadOffsets.class::isInstance).isPresent()) {
            claims.settleOwnCommit(draft, locks());
        }
        remember(OwnRequest.IDLE);
    }

    private Optional<ClaimIdentity> admit(Partitions<String> partitions) {
        Optional<ClaimIdentity> identity = claims.awaitExclusive(draft, partitions);
        identity.ifPresent(held -> claims.admitOwnCommit(draft, partitions, locks()));
        return identity;
    }

    /** The other purposes concern partitions that get no owner meanwhile. */
    private boolean locks() {
        return purpose == OwnRequest.Purpose.START_OFFSETS;
    }

    private void send(BrokerOperation operation, Optional<ClaimIdentity> admitted) {
        remember(request().sent(operation, admitted));
        draft.effect(new Effect.AskBrokers(draft.group().id(), operation));
    }

    private OwnRequest request() {
        return draft.memory().ownRequest(purpose);
    }

    private void remember(OwnRequest next) {
        draft.remember(draft.memory().withOwnRequest(purpose, next));
    }
}
