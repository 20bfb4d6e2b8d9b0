package io.muster.runtime;

import io.muster.runtime.log.GroupBatch;
import io.muster.runtime.log.LogEntry;
import io.muster.runtime.log.ProposalOutcome;
import io.muster.runtime.log.ProposalOutcome.Applied;
import io.muster.runtime.log.ProposalOutcome.TooLarge;
import io.muster.runtime.log.ProposalOutcome.Unknown;
import io.muster.runtime.log.ProposalOutcome.Unwritable;
import io.muster.runtime.log.ProposalOutcome.Verdict;
import io.muster.runtime.log.ShardChange;
import io.muster.runtime.log.Token;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.mailbox.PendingCommand;
import io.muster.runtime.mailbox.PendingReplies;
import io.muster.runtime.port.ShardPorts;
import io.muster.runtime.query.ShardCounters;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Numbers a leader's entries and tracks each decision until it is applied, rejected by the guard, or of unknown outcome. Confined to
 * the shard's thread.
 */
final class Proposals {
    /** A decision whose records are in flight. */
    record Proposed(GroupMailbox mailbox, PendingReplies replies, GroupBatch batch) {}

    /** The leader's callbacks for each outcome. */
    interface Steps {
        /** Whether this is still the group's mailbox, rather than one from an earlier leadership. */
        boolean isOurs(GroupMailbox mailbox);

        /** @param token the token of the entry that carried it */
        void applied(Proposed proposed, Token token);

        /** The decision is too large for the log and was not proposed. */
        void tooLarge(Proposed proposed, TooLarge outcome);

        /** A decision on these commands has failed, and changed nothing. */
        void undecided(GroupMailbox mailbox, List<PendingCommand> commands, Throwable cause);

        /** The group's in-memory state may be wrong. */
        void unload(GroupMailbox mailbox);

        /** Nothing of the group is in flight any more. */
        void settled(GroupMailbox mailbox);

        /** One of these steps failed: a defect. */
        void failed(GroupMailbox mailbox, List<PendingCommand> commands, Throwable cause);
    }

    private final ShardPorts ports;
    private final ShardCounters counters;
    private final Executor shardThread;
    private final Steps steps;
    private long term;
    /** The term that {@link #sequence} belongs to. */
    private long sequenceTerm;

    private long sequence;

    /** @param shardThread runs what comes back from other threads */
    Proposals(ShardPorts ports, ShardCounters counters, Executor shardThread, Steps steps) {
        this.ports = ports;
        this.counters = counters;
        this.shardThread = shardThread;
        this.steps = steps;
    }

    /** A leadership begins, perhaps again in the same term: no number of a term is ever used twice. */
    void begin(long newTerm) {
        term = newTerm;
        if (sequenceTerm != newTerm) {
            sequenceTerm = newTerm;
            sequence = 0;
        }
    }

    void end() {
        term = 0;
    }

    /**
     * Proposes one entry for all decisions. An oversized entry is split immediately, so decisions that fit do not wait for those that
     * do not.
     */
    void propose(List<Proposed> proposed) {
        LogEntry entry = nextEntry(proposed.stream().map(Proposed::batch).toList());
        CompletableFuture<ProposalOutcome> outcome = proposal(entry);
        if (proposed.size() > 1 && outcome.isDone() && outcome.join() instanceof TooLarge) {
            proposeInHalves(proposed);
            return;
        }
        CompletableFuture<Void> unused =
                outcome.thenAccept(end -> shardThread.execute(() -> conclude(entry, proposed, end)));
    }

    private void proposeInHalves(List<Proposed> proposed) {
        propose(proposed.subList(0, proposed.size() / 2));
        propose(proposed.subList(proposed.size() / 2, proposed.size()));
    }

    /** Never completes exceptionally: a failure or timeout is an unknown outcome. */
    private CompletableFuture<ProposalOutcome> proposal(LogEntry entry) {
        try {
            return ports.log().propose(entry).exceptionally(failure -> new Unknown(String.valueOf(failure)));
        } catch (RuntimeException | StackOverflowError e) {
            return CompletableFuture.completedFuture(new Unwritable(e));
        }
    }

    /** Proposes a change of the shard itself; completes on the shard's thread, with whether it is known to be applied. */
    CompletableFuture<Boolean> change(ShardChange change) {
        LogEntry entry = nextEntry(List.of());
        return proposal(new LogEntry(entry.evalTerm(), entry.sequence(), List.of(), change))
                .thenApplyAsync(Applied.class::isInstance, shardThread);
    }

    /** Whether this node still leads; completes on any thread, never exceptionally. */
    CompletableFuture<Boolean> confirmLeadership(long confirmedTerm) {
        try {
            return ports.log().confirmLeadership(confirmedTerm).exceptionally(failure -> false);
        } catch (RuntimeException e) {
            return CompletableFuture.completedFuture(false);
        }
    }

    private LogEntry nextEntry(List<GroupBatch> batches) {
        sequence++;
        counters.proposed();
        return new LogEntry(term, sequence, batches);
    }

    private void conclude(LogEntry entry, List<Proposed> proposed, ProposalOutcome outcome) {
        if (outcome instanceof Unwritable
                && proposed.size() > 1
                && proposed.stream().allMatch(each -> isCurrent(entry, each))) {
            proposeInHalves(proposed);
            return;
        }
        for (int i = 0; i < proposed.size(); i++) {
            Proposed each = proposed.get(i);
            try {
                if (!isCurrent(entry, each)) {
                    each.replies().refuse();
                } else {
                    conclude(each, entry.token(), outcome, i);
                }
            } catch (RuntimeException | StackOverflowError e) {
                steps.failed(each.mailbox(), each.replies().open(), e);
            }
        }
        if (outcome instanceof Unknown) {
            settle(entry.evalTerm(), proposed.stream().map(Proposed::mailbox).toList());
        }
    }

    private boolean isCurrent(LogEntry entry, Proposed proposed) {
        return term == entry.evalTerm() && steps.isOurs(proposed.mailbox());
    }

    /** @param position of the decision in its entry */
    private void conclude(Proposed proposed, Token token, ProposalOutcome outcome, int position) {
        GroupMailbox mailbox = proposed.mailbox();
        if (outcome instanceof Applied applied) {
            steps.settled(mailbox);
            onVerdict(proposed, token, applied.verdicts().get(position));
        } else if (outcome instanceof TooLarge tooLarge) {
            steps.settled(mailbox);
            steps.tooLarge(proposed, tooLarge);
        } else if (outcome instanceof Unwritable unwritable) {
            steps.settled(mailbox);
            // If none is open, the waiting commands caused the change and would cause it again.
            List<PendingCommand> open = proposed.replies().open();
            steps.undecided(mailbox, open.isEmpty() ? mailbox.takeWaiting() : open, unwritable.cause());
        } else {
            counters.unknownOutcome();
            steps.unload(mailbox);
            proposed.replies().refuse();
        }
    }

    private void onVerdict(Proposed proposed, Token token, Verdict verdict) {
        if (verdict == Verdict.APPLIED) {
            steps.applied(proposed, token);
            return;
        }
        counters.conflict();
        steps.unload(proposed.mailbox());
        proposed.mailbox().putBack(proposed.replies().open());
    }

    /**
     * An entry with an unknown outcome may still be applied, until the guard has passed a later one. Only then is the stored state of
     * these groups final and safe to reload.
     */
    private void settle(long unsettledTerm, List<GroupMailbox> unsettled) {
        if (term != unsettledTerm) {
            return;
        }
        CompletableFuture<Void> unused = proposal(nextEntry(List.of()))
                .thenAccept(outcome -> shardThread.execute(() -> {
                    if (outcome instanceof Applied) {
                        settled(unsettledTerm, unsettled);
                    } else {
                        settleLater(unsettledTerm, unsettled);
                    }
                }));
    }

    private void settleLater(long unsettledTerm, List<GroupMailbox> unsettled) {
        ports.timers()
                .schedule(() -> shardThread.execute(() -> settle(unsettledTerm, unsettled)), ShardSweeper.RETRY_MILLIS);
    }

    private void settled(long settledTerm, List<GroupMailbox> mailboxes) {
        for (GroupMailbox mailbox : mailboxes) {
            if (term == settledTerm && steps.isOurs(mailbox)) {
                steps.settled(mailbox);
            }
        }
    }
}
