package io.muster.runtime;

import io.muster.core.message.ClaimOutcome.Unavailable;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.InternalCommand.ClaimReported;
import io.muster.core.message.InternalCommand.TargetComputed;
import io.muster.core.state.Decision;
import io.muster.core.value.GroupError;
import io.muster.core.value.TimerChange;
import io.muster.runtime.log.ProposalOutcome.TooLarge;
import io.muster.runtime.log.Token;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.mailbox.PendingCommand;
import io.muster.runtime.mailbox.PendingReplies;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Updates a group and answers its commands once a decision is applied, is too large, or fails. Confined to the shard's thread. */
final class DecisionOutcomes implements Proposals.Steps {
    static final String FAILED = "The coordinator failed to decide on the request; its log says why.";
    private static final Logger LOG = LoggerFactory.getLogger(DecisionOutcomes.class);

    private final ShardParts parts;
    private final ShardSweeper sweeper;
    private final OwnedGroupsAnnouncer owned;
    private final EffectRunner effects;
    private final FailingGroups failing;
    private final DecisionLog decisionLog;

    DecisionOutcomes(
            ShardParts parts,
            ShardSweeper sweeper,
            OwnedGroupsAnnouncer owned,
            EffectRunner effects,
            FailingGroups failing) {
        this.parts = parts;
        this.sweeper = sweeper;
        this.owned = owned;
        this.effects = effects;
        this.failing = failing;
        this.decisionLog = new DecisionLog(parts.shard());
    }

    @Override
    public boolean isOurs(GroupMailbox mailbox) {
        return parts.mailboxes().holds(mailbox);
    }

    @Override
    public void settled(GroupMailbox mailbox) {
        mailbox.setInFlight(false);
        parts.mailboxes().touch(mailbox);
    }

    @Override
    public void applied(Proposals.Proposed proposed, Token entry) {
        GroupMailbox mailbox = proposed.mailbox();
        Decision decision = proposed.replies().decision();
        boolean existed = mailbox.group().exists();
        parts.counters().applied(mailbox.group(), decision);
        mailbox.applied(decision, proposed.batch().tokenAfter(entry));
        parts.reader().directory().note(mailbox.group());
        applyTimers(mailbox, proposed.replies());
        parts.mailboxes().watchers().changed(mailbox.groupId());
        owned.changed(entry.term(), mailbox.groupId(), existed, mailbox.group().exists());
        decisionLog.applied(decision);
        release(entry.term(), proposed.replies());
        if (mailbox.isStale()) {
            unload(mailbox);
        }
    }

    /** Applies a decision's timer changes, drops earlier firings of those timers, and records the heartbeats that it accepted. */
    void applyTimers(GroupMailbox mailbox, PendingReplies replies) {
        List<TimerChange> changes = replies.decision().timers();
        parts.timers().apply(mailbox.groupId(), changes);
        for (TimerChange change : changes) {
            if (!(change instanceof TimerChange.ArmUnlessArmed)) {
                mailbox.withdraw(change.key());
            }
        }
        replies.forEachAcceptedHeartbeat(
                (memberId, atMillis) -> parts.timers().recordHeartbeat(mailbox.groupId(), memberId, atMillis));
    }

    /** Sends a decision's replies and starts its effects. Any thread. */
    void release(long term, PendingReplies replies) {
        replies.release(parts.counters(), effect -> effects.start(term, effect));
    }

    /** Splits a batch of commands whose decision is too large for the log. A single such command is refused, and the group is unchanged. */
    @Override
    public void tooLarge(Proposals.Proposed proposed, TooLarge outcome) {
        GroupMailbox mailbox = proposed.mailbox();
        List<PendingCommand> open = proposed.replies().open();
        if (open.size() > 1) {
            mailbox.split(open);
            return;
        }
        // If none is open, the waiting commands caused the change and would cause it again.
        List<PendingCommand> refused = open.isEmpty() ? mailbox.takeWaiting() : open;
        LOG.atWarn()
                .addKeyValue("groupId", mailbox.groupId())
                .addKeyValue("shard", parts.shard())
                .addKeyValue("bytes", outcome.bytes())
                .addKeyValue("limitBytes", outcome.limitBytes())
                .log("a decision on the group is too large for the log");
        refused.forEach(pending -> {
            pending.refuse(GroupError.INVALID_REQUEST, tooLarge(outcome));
            if (pending.command() instanceof InternalCommand command) {
                dropped(mailbox, command);
            }
        });
    }

    private static String tooLarge(TooLarge outcome) {
        return "The request changes the group by " + outcome.bytes() + " bytes at once, and the most is "
                + outcome.limitBytes() + ".";
    }

    /** Handles an internal command whose decision is too large to store. */
    private void dropped(GroupMailbox mailbox, InternalCommand command) {
        if (command instanceof TargetComputed computed && computed.target().isPresent()) {
            LOG.atError()
                    .addKeyValue("groupId", mailbox.groupId())
                    .addKeyValue("shard", parts.shard())
                    .addKeyValue("groupEpoch", computed.target().get().groupEpoch())
                    .log("the group's target is too large for the log: its members keep what they have until the group"
                            + " changes");
            parts.deliver(new TargetComputed(mailbox.groupId(), Optional.empty()));
            return;
        }
        // A timer of the group, or the outcome of an effect, is among what is dropped.
        giveUp(mailbox, ShardSweeper.RETRY_MILLIS);
    }

    /** Drops the group from memory, with its timers; the next decision reloads it from the store. */
    @Override
    public void unload(GroupMailbox mailbox) {
        mailbox.forget();
        parts.timers().cancelAll(mailbox.groupId());
    }

    /** Reloads the groups, because their leader memory records effects that never started. */
    void unconfirmed(long term, List<PendingReplies> quiet) {
        if (!sweeper.isIn(term)) {
            return;
        }
        for (PendingReplies replies : quiet) {
            parts.mailboxes().find(replies.groupId()).ifPresent(mailbox -> {
                if (mailbox.isInFlight()) {
                    mailbox.markStale();
                } else {
                    unload(mailbox);
                    sweeper.visitLater(mailbox.groupId(), ShardSweeper.RETRY_MILLIS);
                }
            });
        }
    }

    /**
     * Handles a decision that threw, or whose records cannot be written. It has changed nothing, so the group keeps its memory and its
     * timers. The commands are decided again in parts, and only one that fails by itself is refused.
     */
    @Override
    public void undecided(GroupMailbox mailbox, List<PendingCommand> commands, Throwable cause) {
        failing.add(mailbox.groupId(), cause);
        parts.mailboxes().touch(mailbox);
        // The budget may have refused some, and they must not be carried out now.
        List<PendingCommand> open =
                commands.stream().filter(pending -> !pending.answer().isDone()).toList();
        if (mailbox.splitFailed(open)) {
            return;
        }
        for (PendingCommand pending : open) {
            pending.refuse(GroupError.COORDINATOR_NOT_AVAILABLE, FAILED);
            if (pending.command() instanceof InternalCommand command) {
                recover(mailbox, command);
            }
        }
    }

    /** Nobody repeats an internal command. Those not named here need no repetition: a heartbeat, a timer or a sweep follows them. */
    private void recover(GroupMailbox mailbox, InternalCommand failed) {
        String groupId = mailbox.groupId();
        long delayMillis = failing.retryDelayMillis(groupId);
        if (failed instanceof InternalCommand.TimerFired fired) {
            parts.timers()
                    .apply(groupId, List.of(new TimerChange.ArmUnlessArmed(fired.timer(), delayMillis, fired.epoch())));
        } else if (failed instanceof TargetComputed computed
                && computed.target().isPresent()) {
            parts.deliver(new TargetComputed(groupId, Optional.empty()));
        } else if (failed instanceof ClaimReported reported && !(reported.outcome() instanceof Unavailable)) {
            if (reported.outcome().isFinal()) {
                parts.deliver(new ClaimReported(groupId, reported.operation(), new Unavailable(FAILED)));
            }
        } else if (failed instanceof InternalCommand.Loaded
                || failed instanceof TargetComputed
                || failed instanceof ClaimReported) {
            giveUp(mailbox, delayMillis); // the leader memory would wait for ever
        }
    }

    /** Handles an unreadable group, or a defect that may have left its mailbox half updated. */
    @Override
    public void failed(GroupMailbox mailbox, List<PendingCommand> commands, Throwable cause) {
        failing.add(mailbox.groupId(), cause);
        commands.forEach(command -> command.refuse(GroupError.COORDINATOR_NOT_AVAILABLE, FAILED));
        if (isOurs(mailbox)) {
            giveUp(mailbox, failing.retryDelayMillis(mailbox.groupId()));
        }
    }

    /**
     * Refuses all pending commands, because an immediate retry would fail too. The next command reloads the group. A visit is also
     * scheduled, because the group's timers are lost.
     */
    private void giveUp(GroupMailbox mailbox, long visitDelayMillis) {
        unload(mailbox);
        parts.mailboxes().untouch(mailbox);
        mailbox.takeAll().forEach(command -> command.refuse(GroupError.COORDINATOR_NOT_AVAILABLE, FAILED));
        if (mailbox.awaitVisit()) {
            sweeper.visitLater(mailbox.groupId(), visitDelayMillis);
        }
    }
}
