package io.muster.codec;

import io.muster.runtime.log.ShardChange;
import io.muster.runtime.log.Token;
import io.muster.storage.StoreBatch;
import java.util.List;

/**
 * A log entry as a node applies it: opaque writes and their guard.
 *
 * @param evalTerm the Raft term in which it was decided; in an entry of any other term it is a no-op
 * @param sequence rises with each proposal of a leadership
 * @param featureLevel the level that a node must support to store these writes
 * @param change the change to the shard's own metadata
 */
public record WrittenEntry(
        long evalTerm, long sequence, int featureLevel, List<WrittenBatch> batches, ShardChange change) {
    public WrittenEntry {
        batches = List.copyOf(batches);
    }

    public Token token() {
        return new Token(evalTerm, sequence);
    }

    /**
     * The writes of one decision on one group.
     *
     * @param base the group's token that the decision was made on
     * @param next the group's token afterwards
     * @param writes with full store keys, all belonging to this group
     */
    public record WrittenBatch(String groupId, Token base, Token next, List<StoreBatch.Change> writes) {
        public WrittenBatch {
            writes = List.copyOf(writes);
        }
    }
}
