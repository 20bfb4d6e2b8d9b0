package io.muster.runtime.log;

import java.util.List;

/**
 * The content of one proposal, before encoding. Its token, {@code (evalTerm, sequence)}, becomes the token of every group whose batch
 * applies. A group may have several batches; each later one uses this entry's token as its base.
 *
 * @param evalTerm the Raft term in which it was decided; in an entry of any other term it is a no-op
 * @param sequence rises with each proposal of a leadership, from 1; (term, sequence) at or below the shard's last applied one makes the
 *     entry a no-op
 * @param change the change to the shard's own metadata
 */
public record LogEntry(long evalTerm, long sequence, List<GroupBatch> batches, ShardChange change) {
    public LogEntry {
        batches = List.copyOf(batches);
    }

    /** An entry about groups only. */
    public LogEntry(long evalTerm, long sequence, List<GroupBatch> batches) {
        this(evalTerm, sequence, batches, ShardChange.NONE);
    }

    public Token token() {
        return new Token(evalTerm, sequence);
    }
}
