package io.muster.node;

import io.muster.raft.RatisNode;
import io.muster.runtime.log.LogEntry;
import io.muster.runtime.log.ProposalOutcome;
import io.muster.runtime.log.ReplicatedLog;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A shard's log in the Raft server that runs at the moment, if one does. */
record AttachedLog(int shard, Supplier<Optional<RatisNode>> server) implements ReplicatedLog {
    private static final ProposalOutcome STOPPED = new ProposalOutcome.Unknown("the coordinator is stopped");

    @Override
    public CompletableFuture<ProposalOutcome> propose(LogEntry entry) {
        return server.get()
                .map(raft -> raft.log(shard).propose(entry))
                .orElseGet(() -> CompletableFuture.completedFuture(STOPPED));
    }

    @Override
    public CompletableFuture<Boolean> confirmLeadership(long term) {
        return server.get()
                .map(raft -> raft.log(shard).confirmLeadership(term))
                .orElseGet(() -> CompletableFuture.completedFuture(false));
    }
}
