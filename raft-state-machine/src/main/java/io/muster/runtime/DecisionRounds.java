package io.muster.runtime;

import io.muster.core.state.Decision;
import io.muster.core.value.GroupError;
import io.muster.runtime.Proposals.Proposed;
import io.muster.runtime.budget.QueuedCommands;
import io.muster.runtime.budget.StateBudget;
import io.muster.runtime.log.GroupBatch;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.mailbox.GroupMailboxes;
import io.muster.runtime.mailbox.PendingCommand;
import io.muster.runtime.mailbox.PendingReplies;
import io.muster.runtime.port.Clock;
import io.muster.runtime.query.ShardCounters;
import io.muster.runtime.query.ShardCounters.Count;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Decides on groups in rounds. Each round proposes one entry for all changes, and confirms the leadership once for all other replies
 * that are awaited. Confined to the shard's thread.
 */
final class DecisionRounds {
    /** A keep-alive waits for the decisions of at most this many groups. */
    static final int MAX_GROUPS = 128;

    /** No further decision begins once the decisions since the last keep-alives have taken this long. */
    static final long MAX_TURN_MILLIS = 25;

    private static final String OBSOLETE = "The coordinator is overloaded, and did not get to the request in time.";

    private final TermExecutor term;
    private final Clock clock;
    private final GroupMailboxes mailboxes;
    private final LoadedGroups groups;
    private final GroupDecider decider;
    private final StateBudget budget;
    private final Proposals proposals;
    private final DecisionOutcomes outcomes;
    private final KeepAlives keepAlives;
    private final HeartbeatPacer pacer;
    private final ShardCounters counters;
    private final QueuedCommands queue;
    private final long maxWaitMillis;

    /** The decisions of one round: their replies are held back. */
    private record Round(List<Proposed> changing, List<PendingReplies> quiet) {}

    DecisionRounds(
            TermExecutor term,
            Clock clock,
            GroupMailboxes mailboxes,
            LoadedGroups groups,
            GroupDecider decider,
            StateBudget budget,
            Proposals proposals,
            DecisionOutcomes outcomes,
            KeepAlives keepAlives,
            HeartbeatPacer pacer,
            ShardCounters counters,
            QueuedCommands queue,
            long maxWaitMillis) {
        this.term = term;
        this.clock = clock;
        this.mailboxes = mailboxes;
        this.groups = groups;
        this.decider = decider;
        this.budget = budget;
        this.proposals = proposals;
        this.outcomes = outcomes;
        this.keepAlives = keepAlives;
        this.pacer = pacer;
        this.counters = counters;
        this.queue = queue;
        this.maxWaitMillis = maxWaitMillis;
    }

    /**
     * Decides on the touched mailboxes. Those beyond {@link #MAX_GROUPS} or {@link #MAX_TURN_MILLIS} keep their places, and
     * wait until the inbox has been drained again.
     */
    void run() {
        if (mailboxes.hasTouched()) {
            runRound(clock.monotonicMillis() + MAX_TURN_MILLIS);
        }
        budget.publish();
        if (mailboxes.hasTouched()) {
            term.inbox().wakeUp();
        }
    }

    private void runRound(long endMillis) {
        Round round = new Round(new ArrayList<>(), new ArrayList<>());
        for (int count = 0; count < MAX_GROUPS && clock.monotonicMillis() < endMillis; count++) {
            GroupMailbox mailbox = mailboxes.takeTouched();
            if (mailbox == null) {
                break;
            }
            if (!mailbox.isInFlight()) {
                decide(mailbox, round);
            }
        }
        term.inbox().stuckDetector().beginStep("");
        if (!round.changing().isEmpty()) {
            proposals.propose(round.changing());
        }
        if (!round.quiet().isEmpty()) {
            confirm(round.quiet());
        }
    }

    private void decide(GroupMailbox mailbox, Round round) {
        term.inbox().stuckDetector().beginStep(mailbox.groupId());
        List<PendingCommand> commands = List.of();
        try {
            budget.load(mailbox, groups::load);
            commands = withoutObsolete(mailbox.take());
            if (mailbox.hasMore()) {
                mailboxes.touch(mailbox);
            }
            if (commands.isEmpty()) {
                groups.settle(mailbox);
            } else {
                decide(mailbox, commands, round);
            }
        } catch (RuntimeException | StackOverflowError e) {
            outcomes.failed(mailbox, commands, e);
        }
    }

    private List<PendingCommand> withoutObsolete(List<PendingCommand> commands) {
        long now = clock.monotonicMillis();
        List<PendingCommand> wanted = new ArrayList<>(commands.size());
        for (PendingCommand pending : commands) {
            if (pending.isObsolete(now)) {
                pending.refuse(GroupError.COORDINATOR_NOT_AVAILABLE, OBSOLETE);
            } else {
                wanted.add(pending);
            }
        }
        return wanted;
    }

    private void decide(GroupMailbox mailbox, List<PendingCommand> commands, Round round) {
        PendingReplies replies;
        try {
            replies = budget.decide(mailbox, commands, decider::decide);
        } catch (RuntimeException | StackOverflowError e) {
            outcomes.undecided(mailbox, commands, e);
            return;
        }
        follow(mailbox, replies, round);
    }

    /** Adds the decision to the round last, because the round proposes or confirms it even if a later step fails. */
    private void follow(GroupMailbox mailbox, PendingReplies replies, Round round) {
        Decision decision = replies.decision();
        PendingReplies paced = pacer.pace(mailbox, replies);
        counters.add(Count.COMMANDS, replies.commands().size());
        mailbox.leaveWaiting(waiting(replies), decision.topicsNeeded());
        if (!decision.records().isEmpty()) {
            GroupBatch batch = new GroupBatch(mailbox.groupId(), mailbox.token(), decision.records());
            groups.beginProposal(mailbox);
            round.changing().add(new Proposed(mailbox, paced, batch));
            return;
        }
        counters.add(Count.QUIET_DECISIONS, 1);
        groups.applyQuiet(mailbox, replies);
        keepAlives.remember(mailbox, replies);
        groups.settle(mailbox);
        if (replies.areUnread()) {
            outcomes.release(replies);
        } else {
            round.quiet().add(paced);
        }
    }

    private List<PendingCommand> waiting(PendingReplies replies) {
        List<PendingCommand> waiting = new ArrayList<>();
        for (int index : replies.decision().waiting()) {
            PendingCommand pending = replies.commands().get(index);
            if (pending.hasWaited()) {
                waiting.add(pending);
            } else if (!queue.refusesToLetWait(pending)) {
                waiting.add(pending.waitingUntil(clock.monotonicMillis() + maxWaitMillis));
            }
        }
        return waiting;
    }

    private void confirm(List<PendingReplies> quiet) {
        CompletableFuture<Void> unused = proposals.confirmLeadership().thenAccept(leads -> {
            if (leads) {
                quiet.forEach(replies -> term.inbox().runSafely(() -> outcomes.release(replies)));
            } else {
                quiet.forEach(PendingReplies::refuse);
                term.execute(() -> outcomes.unconfirmed(quiet));
            }
        });
    }
}
