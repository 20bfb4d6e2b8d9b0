package io.muster.runtime.log;

import java.util.concurrent.CompletableFuture;

/** The shard's Raft log as its leader sees it. Called on the shard's thread; futures complete on any thread. */
public interface ReplicatedLog {
    /**
     * Proposes an entry; entries are appended in call order. An oversized entry is not proposed, and its future is already complete.
     * Never completes exceptionally, and throws only if the entry cannot be encoded.
     */
    CompletableFuture<ProposalOutcome> propose(LogEntry entry);

    /**
     * Whether this node still leads in this term: a linearizable read that the lease makes cheap. Never completes exceptionally.
     */
    CompletableFuture<Boolean> confirmLeadership(long term);
}
