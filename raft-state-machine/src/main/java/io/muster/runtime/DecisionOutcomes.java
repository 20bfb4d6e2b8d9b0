package io.muster.runtime;

import io.muster.core.limit.RefusalReason;
import io.muster.core.limit.ServiceLimit;
import io.muster.core.message.BrokerOutcome.Unavailable;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.InternalCommand.BrokersAnswered;
import io.muster.core.message.InternalCommand.TargetComputed;
import io.muster.core.state.Decision;
import io.muster.core.value.GroupError;
import io.muster.core.value.TimerChange;
import io.muster.runtime.Proposals.Proposed;
import io.muster.runtime.log.ProposalOutcome;
import io.muster.runtime.log.ProposalOutcome.TooLarge;
import io.muster.runtime.log.Token;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.mailbox.GroupMailboxes;
import io.muster.runtime.mailbox.PendingCommand;
import io.muster.runtime.mailbox.PendingReplies;
import io.muster.runtime.query.ShardCounters;
import io.muster.runtime.query.ShardCounters.Count;
import io.muster.runtime.timer.GroupTimers;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Updates a group and answers its commands once a decision is applied, is too large, or fails. Confined to the shard's thread. */
record DecisionOutcomes(
        TermExecutor term,
        GroupMailboxes mailboxes,
        LoadedGroups groups,
        GroupTimers timers,
        EffectRunner effects,
        FailingGroups failing,
        ShardCounters counters) {
    static final String FAILED = "The coordinator failed to decide on the request; its log says why.";
    private static final Logger LOG = LoggerFactory.getLogger(DecisionOutcomes.class);

    /** @param position of the decision in the entry with this token */
    void conclude(Proposed proposed, ProposalOutcome outcome, Token entry, int position) {
        GroupMailbox mailbox = proposed.mailbox();
        boolean stale = !(outcome instanceof ProposalOutcome.Unknown) && endProposal(mailbox);
        switch (outcome) {
            case ProposalOutcome.Applied(var verdicts) -> onVerdict(proposed, entry, verdicts.get(position));
            case ProposalOutcome.Unknown _ -> onUnknown(proposed);
            case TooLarge tooLarge -> tooLarge(proposed, tooLarge);
            case ProposalOutcome.Unwritable(var cause) ->
                undecided(mailbox, mailbox.takeBack(proposed.replies().commands()), cause);
        }
        if (stale) {
            groups.unload(mailbox);
        }
    }

    /** See {@link GroupMailbox#endProposal}. */
    boolean endProposal(GroupMailbox mailbox) {
        mailboxes.touch(mailbox);
        return mailbox.endProposal();
    }

    private void onVerdict(Proposed proposed, Token entry, ProposalOutcome.Verdict verdict) {
        GroupMailbox mailbox = proposed.mailbox();
        PendingReplies replies = proposed.replies();
        if (verdict == ProposalOutcome.Verdict.APPLIED) {
            counters.applied(mailbox.group(), replies.decision());
            groups.apply(mailbox, replies, proposed.batch().tokenAfter(entry));
            DecisionLog.applied(term.inbox().shard(), replies.decision());
            release(replies);
        } else {
            counters.add(Count.CONFLICTS, 1);
            groups.unload(mailbox);
            mailbox.putBack(replies.open());
        }
    }

    private void onUnknown(Proposed proposed) {
        counters.add(Count.UNKNOWN_OUTCOMES, 1);
        groups.unload(proposed.mailbox());
        proposed.replies().refuse();
    }

    /** Sends a decision's replies and starts its effects. Any thread. */
    void release(PendingReplies replies) {
        for (Decision.Reply reply : replies.decision().replies()) {
            PendingCommand pending = replies.commands().get(reply.arrival());
            counters.replied(pending.command(), reply.response());
            pending.answer(reply.response());
        }
        effects.startAll(replies.decision());
    }

    /** Splits a batch of commands whose decision is too large for the log. A single such command is refused, and the group is unchanged. */
    private void tooLarge(Proposed proposed, TooLarge outcome) {
        GroupMailbox mailbox = proposed.mailbox();
        List<PendingCommand> batch = mailbox.takeBack(proposed.replies().commands());
        if (mailbox.splitFailed(batch)) {
            return;
        }
        LOG.atWarn()
                .addKeyValue("groupId", mailbox.groupId())
                .addKeyValue("shard", term.inbox().shard())
                .addKeyValue("bytes", outcome.bytes())
                .addKeyValue("limitBytes", outcome.limitBytes())
                .log("a decision on the group is too large for the log");
        batch.forEach(pending -> {
            pending.refuse(GroupError.INVALID_REQUEST, tooLarge(outcome));
            if (pending.command() instanceof InternalCommand command) {
                dropped(mailbox, command);
            }
        });
    }

    private static RefusalReason tooLarge(TooLarge outcome) {
        return ServiceLimit.GROUP_CHANGE_BYTES.refusal("The request changes the group by " + outcome.bytes()
                + " bytes at once, and the most is " + outcome.limitBytes());
    }

    /** Handles an internal command whose decision is too large to store. */
    private void dropped(GroupMailbox mailbox, InternalCommand command) {
        if (command instanceof TargetComputed computed && computed.target().isPresent()) {
            LOG.atError()
                    .addKeyValue("groupId", mailbox.groupId())
                    .addKeyValue("shard", term.inbox().shard())
                    .addKeyValue("groupEpoch", computed.target().get().groupEpoch())
                    .log("the group's target is too large for the log: its members keep what they have until the group"
                            + " changes");
            mailboxes.deliver(new TargetComputed(mailbox.groupId(), Optional.empty()));
            return;
        }
        // A timer of the group, or the outcome of an effect, is among what is dropped.
        giveUp(mailbox, TermExecutor.RETRY_MILLIS);
    }

    /** Reloads the groups, because their leader memory records effects that never started. */
    void unconfirmed(List<PendingReplies> quiet) {
        for (PendingReplies replies : quiet) {
            mailboxes.find(replies.groupId()).ifPresent(mailbox -> {
                if (mailbox.isInFlight()) {
                    mailbox.markStale();
                } else {
                    groups.unload(mailbox);
                    term.schedule(TermExecutor.RETRY_MILLIS, () -> mailboxes.visit(mailbox.groupId()));
                }
            });
        }
    }

    /**
     * Handles a decision that threw, or whose records cannot be written. It has changed nothing, so the group keeps its memory and its
     * timers. The commands are decided again in parts, and only one that fails by itself is refused.
     */
    void undecided(GroupMailbox mailbox, List<PendingCommand> commands, Throwable cause) {
        failing.add(mailbox.groupId(), cause);
        mailboxes.touch(mailbox);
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

    /** Nobody repeats an internal command. */
    private void recover(GroupMailbox mailbox, InternalCommand failed) {
        String groupId = mailbox.groupId();
        long delayMillis = failing.retryDelayMillis(groupId);
        switch (failed) {
            case InternalCommand.TimerFired fired ->
                timers.apply(
                        groupId, List.of(new TimerChange.ArmUnlessArmed(fired.timer(), delayMillis, fired.epoch())));
            case TargetComputed computed
            when computed.target().isPresent() -> mailboxes.deliver(new TargetComputed(groupId, Optional.empty()));
            case BrokersAnswered report
            when !(report.outcome() instanceof Unavailable) -> {
                if (report.outcome().isFinal()) {
                    mailboxes.deliver(new BrokersAnswered(groupId, report.operation(), new Unavailable(FAILED)));
                }
            }
            // The leader memory would wait for ever.
            case InternalCommand.Loaded _, TargetComputed _, BrokersAnswered _ -> giveUp(mailbox, delayMillis);
            // A heartbeat, a timer or a sweep follows these.
            case InternalCommand.MemberSilent _,
                    InternalCommand.MemberCommitted _,
                    InternalCommand.TopicsChanged _,
                    InternalCommand.HistoryExpired _ -> {}
        }
    }

    /** Handles an unreadable group, or a defect that may have left its mailbox half updated. */
    void failed(GroupMailbox mailbox, List<PendingCommand> commands, Throwable cause) {
        failing.add(mailbox.groupId(), cause);
        commands.forEach(command -> command.refuse(GroupError.COORDINATOR_NOT_AVAILABLE, FAILED));
        if (mailboxes.holds(mailbox)) {
            giveUp(mailbox, failing.retryDelayMillis(mailbox.groupId()));
        }
    }

    /**
     * Refuses all pending commands, because an immediate retry would fail too. The next command reloads the group. A visit is also
     * scheduled, because the group's timers are lost.
     */
    private void giveUp(GroupMailbox mailbox, long visitDelayMillis) {
        groups.unload(mailbox);
        mailboxes.untouch(mailbox);
        mailbox.takeAll().forEach(command -> command.refuse(GroupError.COORDINATOR_NOT_AVAILABLE, FAILED));
        if (mailbox.requestVisit()) {
            term.schedule(visitDelayMillis, () -> mailboxes.visit(mailbox.groupId()));
        }
    }
}
