package io.muster.runtime;

import io.muster.runtime.log.GroupBatch;
import io.muster.runtime.log.LogEntry;
import io.muster.runtime.log.ProposalOutcome;
import io.muster.runtime.log.ProposalOutcome.Applied;
import io.muster.runtime.log.ProposalOutcome.TooLarge;
import io.muster.runtime.log.ProposalOutcome.Unknown;
import io.muster.runtime.log.ProposalOutcome.Unwritable;
import io.muster.runtime.log.ReplicatedLog;
import io.muster.runtime.log.ShardChange;
import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.mailbox.PendingReplies;
import io.muster.runtime.query.ShardCounters;
import io.muster.runtime.query.ShardCounters.Count;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Proposes a leader's entries, and tracks each decision until it is applied, rejected by the guard, or of unknown outcome. Confined to
 * the shard's thread.
 */
record Proposals(
        TermExecutor term,
        ReplicatedLog log,
        LogicalClock logicalClock,
        DecisionOutcomes outcomes,
        ShardCounters counters) {
    /** A decision whose records are in flight. */
    record Proposed(GroupMailbox mailbox, PendingReplies replies, GroupBatch batch) {}

    /**
     * Proposes one entry for all decisions. An oversized entry is split immediately, so decisions that fit do not wait for those that
     * do not.
     */
    void propose(List<Proposed> proposed) {
        LogEntry entry = nextEntry(proposed.stream().map(Proposed::batch).toList(), ShardChange.NONE);
        CompletableFuture<ProposalOutcome> outcome = proposal(entry);
        if (proposed.size() > 1 && outcome.isDone() && outcome.join() instanceof TooLarge) {
            proposeInHalves(proposed);
            return;
        }
        CompletableFuture<Void> _ = outcome.thenAccept(end -> term.inbox().put(() -> conclude(entry, proposed, end)));
    }

    private void proposeInHalves(List<Proposed> proposed) {
        propose(proposed.subList(0, proposed.size() / 2));
        propose(proposed.subList(proposed.size() / 2, proposed.size()));
    }

    /** Never completes exceptionally: a failure or timeout is an unknown outcome. */
    private CompletableFuture<ProposalOutcome> proposal(LogEntry entry) {
        try {
            return log.propose(entry).exceptionally(failure -> new Unknown(String.valueOf(failure)));
        } catch (RuntimeException | StackOverflowError e) {
            return CompletableFuture.completedFuture(new Unwritable(e));
        }
    }

    /** Proposes a change of the shard itself; completes on the shard's thread, with whether it is known to be applied. */
    CompletableFuture<Boolean> change(ShardChange change) {
        return proposal(nextEntry(List.of(), change)).thenApplyAsync(Applied.class::isInstance, term.inbox()::put);
    }

    /** Proposes records that no decision has made; completes on the shard's thread, with whether all are applied and the term goes on. */
    CompletableFuture<Boolean> write(List<GroupBatch> batches) {
        return proposal(nextEntry(batches, ShardChange.NONE))
                .thenApplyAsync(
                        outcome -> outcome instanceof Applied(var verdicts)
                                && !verdicts.contains(ProposalOutcome.Verdict.CONFLICT)
                                && !term.hasEnded(),
                        term.inbox()::put);
    }

    /** Whether this node still leads; completes on any thread, never exceptionally. */
    CompletableFuture<Boolean> confirmLeadership() {
        try {
            return log.confirmLeadership(term.number()).exceptionally(failure -> false);
        } catch (RuntimeException e) {
            return CompletableFuture.completedFuture(false);
        }
    }

    private LogEntry nextEntry(List<GroupBatch> batches, ShardChange change) {
        assert !term.hasEnded();
        counters.add(Count.ENTRIES, 1);
        return new LogEntry(term.number(), logicalClock.nextSequence(), batches, change);
    }

    private void conclude(LogEntry entry, List<Proposed> proposed, ProposalOutcome outcome) {
        if (term.hasEnded()) {
            proposed.forEach(each -> each.replies().refuse());
            return;
        }
        if (outcome instanceof Unwritable && proposed.size() > 1) {
            proposeInHalves(proposed);
            return;
        }
        for (int i = 0; i < proposed.size(); i++) {
            Proposed each = proposed.get(i);
            try {
                outcomes.conclude(each, outcome, entry.token(), i);
            } catch (RuntimeException | StackOverflowError e) {
                outcomes.failed(each.mailbox(), each.replies().open(), e);
            }
        }
        if (outcome instanceof Unknown) {
            settle(proposed.stream().map(Proposed::mailbox).toList());
        }
    }

    /**
     * An entry with an unknown outcome may still be applied, until the guard has passed a later one. Only then is the stored state of
     * these groups final and safe to reload.
     */
    private void settle(List<GroupMailbox> uncertain) {
        var _ = proposal(nextEntry(List.of(), ShardChange.NONE))
                .thenAccept(outcome -> term.execute(() -> {
                    if (outcome instanceof Applied) {
                        uncertain.forEach(outcomes::endProposal);
                    } else {
                        term.schedule(TermExecutor.RETRY_MILLIS, () -> settle(uncertain));
                    }
                }));
    }
}
