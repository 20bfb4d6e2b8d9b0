package io.muster.runtime;

import io.muster.core.state.Decision;
import io.muster.core.state.LeaderMemory;
import io.muster.runtime.Proposals.Proposed;
import io.muster.runtime.budget.StateBudget;
import io.muster.runtime.log.GroupBatch;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.mailbox.PendingCommand;
import io.muster.runtime.mailbox.PendingReplies;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Decides on groups in rounds. Each round proposes one entry for all changes, and confirms the leadership once for all other replies
 * that are awaited. Confined to the shard's thread.
 */
public final class DecisionRounds {
    /** A keep-alive waits for the decisions of at most this many groups. */
    static final int MAX_GROUPS = 128;

    /** No further decision begins once the decisions since the last keep-alives have taken this long. */
    public static final long MAX_TURN_MILLIS = 100;

    private final ShardParts parts;
    private final GroupDecider decider;
    private final StateBudget budget;
    private final Proposals proposals;
    private final DecisionOutcomes outcomes;
    private final KeepAlives keepAlives;

    /** The decisions of one round: their replies are held back. */
    private record Round(long term, List<Proposed> changing, List<PendingReplies> quiet) {}

    DecisionRounds(
            ShardParts parts,
            GroupDecider decider,
            StateBudget budget,
            Proposals proposals,
            DecisionOutcomes outcomes) {
        this.parts = parts;
        this.decider = decider;
        this.budget = budget;
        this.proposals = proposals;
        this.outcomes = outcomes;
        this.keepAlives = new KeepAlives(parts, proposals, decider::sharedInputsVersion);
    }

    /** The quiet path, which reuses the replies of these rounds. */
    KeepAlives keepAlives() {
        return keepAlives;
    }

    /**
     * Decides on the touched mailboxes. Those beyond {@link #MAX_GROUPS} or {@link #MAX_TURN_MILLIS} wait until the inbox has been drained again.
     *
     * @param term the current Raft term
     */
    void run(long term) {
        int left = MAX_GROUPS;
        long endMillis = nowMillis() + MAX_TURN_MILLIS;
        while (left > 0 && parts.mailboxes().hasTouched() && nowMillis() < endMillis) {
            List<GroupMailbox> mailboxes = parts.mailboxes().takeTouched(left);
            left -= mailboxes.size();
            runRound(term, mailboxes, endMillis);
        }
        budget.publish();
        if (parts.mailboxes().hasTouched()) {
            parts.inbox().wakeUp();
        }
    }

    /** A leadership ends. */
    void end() {
        keepAlives.end();
        decider.end();
        budget.end();
    }

    private void runRound(long term, List<GroupMailbox> mailboxes, long endMillis) {
        Round round = new Round(term, new ArrayList<>(), new ArrayList<>());
        for (GroupMailbox mailbox : mailboxes) {
            if (nowMillis() >= endMillis) {
                parts.mailboxes().touch(mailbox);
            } else if (!mailbox.isInFlight()) {
                decide(mailbox, round);
            }
        }
        parts.inbox().stuckDetector().beginStep("");
        if (!round.changing().isEmpty()) {
            proposals.propose(round.changing());
        }
        if (!round.quiet().isEmpty()) {
            confirm(term, round.quiet());
        }
    }

    private long nowMillis() {
        return parts.ports().clock().monotonicMillis();
    }

    private void decide(GroupMailbox mailbox, Round round) {
        parts.inbox().stuckDetector().beginStep(mailbox.groupId());
        List<PendingCommand> commands = List.of();
        try {
            budget.load(mailbox, decider::load);
            commands = mailbox.take();
            if (mailbox.hasMore()) {
                parts.mailboxes().touch(mailbox);
            }
            if (commands.isEmpty()) {
                settle(mailbox);
            } else {
                decide(mailbox, commands, round);
            }
        } catch (RuntimeException | StackOverflowError e) {
            outcomes.failed(mailbox, commands, e);
        }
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
        boolean changes = !decision.records().isEmpty();
        parts.counters().decided(replies.commands().size(), !changes);
        mailbox.leaveWaiting(
                decision.waiting().stream().map(replies.commands()::get).toList(), decision.topicsNeeded());
        if (changes) {
            GroupBatch batch = new GroupBatch(mailbox.groupId(), mailbox.token(), decision.records());
            parts.topics().keepInterest(mailbox);
            mailbox.setInFlight(true);
            round.changing().add(new Proposed(mailbox, replies, batch));
            return;
        }
        if (mailbox.hasWaiting() && movesClaim(mailbox.memory(), decision.memory())) {
            parts.mailboxes().touch(mailbox);
        }
        parts.mailboxes().watchers().decided(mailbox, decision);
        mailbox.remember(decision.memory());
        outcomes.applyTimers(mailbox, replies);
        keepAlives.remember(mailbox, replies);
        settle(mailbox);
        if (replies.areUnread()) {
            outcomes.release(round.term(), replies);
        } else {
            round.quiet().add(replies);
        }
    }

    /** Whether the claim or the commits in flight changed, so that waiting commands may proceed. */
    private static boolean movesClaim(LeaderMemory before, LeaderMemory after) {
        return !after.claim().equals(before.claim()) || !after.commits().equals(before.commits());
    }

    /** Updates the group's topic interest and the deadline of its waiting commands, and drops a mailbox that is not needed. */
    private void settle(GroupMailbox mailbox) {
        parts.topics().noteInterest(mailbox);
        parts.timers().setWaitDeadline(mailbox.groupId(), mailbox.firstDeadline());
        if (mailbox.isIdleAndAbsent()) {
            parts.mailboxes().remove(mailbox);
            parts.timers().cancelAll(mailbox.groupId());
        } else if (mailbox.isEvictable(parts.ports().clock())) {
            parts.mailboxes().remove(mailbox);
            parts.reader().directory().keepOnlySummary(mailbox.group());
        }
    }

    private void confirm(long term, List<PendingReplies> quiet) {
        CompletableFuture<Void> unused = proposals.confirmLeadership(term).thenAccept(leads -> {
            if (leads) {
                quiet.forEach(replies -> parts.inbox().runSafely(() -> outcomes.release(term, replies)));
            } else {
                quiet.forEach(PendingReplies::refuse);
                parts.inbox().put(() -> outcomes.unconfirmed(term, quiet));
            }
        });
    }
}
