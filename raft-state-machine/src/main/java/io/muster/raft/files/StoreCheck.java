package io.muster.raft.files;

import io.muster.codec.NewerLevelException;
import io.muster.codec.StoredRecords;
import io.muster.core.message.FeatureLevel;
import io.muster.storage.AppliedIndex;
import io.muster.storage.ShardStore;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Checks a shard's files for consistency before Ratis opens them. The log must contain the store's applied index in the same term; this
 * detects a foreign store or a restored log.
 */
public record StoreCheck(ShardDirectories directories, StoreFactory stores) {
    /**
     * What was found, and why if something is wrong.
     *
     * @param tornTail the end of the log that was never acknowledged; it must be cut off before Ratis opens the log
     */
    public record Finding(Condition condition, String reason, Optional<LogDamage> tornTail) {
        public Finding(Condition condition, String reason) {
            this(condition, reason, Optional.empty());
        }
    }

    /** The condition of a shard's files. */
    public enum Condition {
        /** The shard was never here. */
        NOTHING,
        /** Store, snapshot and log belong together. */
        COMPLETE,
        /** Store, snapshot and log belong together; which term this node was in and for whom it voted is lost. */
        VOTE_LOST,
        /** The store is not the log's; snapshot and log are enough to build it again. */
        FOREIGN_STORE,
        /** The log ends before the snapshot, and may have lost entries after it. Ratis could not append to it. */
        SHORT_LOG,
        /** Something is missing that only another node can give. */
        LOST
    }

    private static final Finding NOTHING = new Finding(Condition.NOTHING, "");
    private static final Finding COMPLETE = new Finding(Condition.COMPLETE, "");

    /**
     * Changes nothing but the names of a half-replaced store.
     *
     * @throws IOException if synced entries of the log are damaged; the message is one line with the remedy
     * @throws io.muster.storage.StoreException if the store cannot be opened
     * @throws NewerLevelException if it needs a newer version
     */
    public Finding find() throws IOException {
        return findAfter(-1);
    }

    /** Like {@link #find}, but ignores segments that the snapshot covers: only Ratis reads them. */
    public Finding findForRecovery() throws IOException {
        return findAfter(directories.snapshots().latestIndex());
    }

    private Finding findAfter(long unreadIndex) throws IOException {
        if (directories.isDiverged()) {
            return lost("the leader had other entries in place of committed ones");
        }
        RaftLogFiles log = new RaftLogFiles(directories.log());
        Optional<TermIndex> snapshot = directories.snapshots().latest();
        Optional<LogDamage> damage = log.damageAfter(unreadIndex);
        // The store comes last, because RocksDB rewrites some of its files when it is opened.
        refuseIfSynced(
                damage,
                Math.max(
                        directories.configurationIndex(),
                        directories.snapshots().latestIndex()));
        new StoreDirectory(directories.store()).recover();
        AppliedIndex stored = storedIndex();
        refuseIfSynced(damage, stored.index());
        if (damage.isPresent() && damage.get().kind() == LogDamage.Kind.MAYBE_SYNCED) {
            return lost(damage.get().describe() + ", and may have been acknowledged");
        }
        Finding found = findInReadable(stored, log, snapshot);
        return new Finding(found.condition(), found.reason(), damage);
    }

    /** Ratis commits only what it has synced. */
    private static void refuseIfSynced(Optional<LogDamage> found, long committedIndex) throws IOException {
        Optional<LogDamage> synced = found.filter(
                damage -> damage.kind() == LogDamage.Kind.SYNCED || damage.at().index() <= committedIndex);
        if (synced.isPresent()) {
            throw new IOException(synced.get().describe()
                    + ", which is no unfinished write. Check the disk. If the other nodes are well, empty the data directory and"
                    + " start this node again, and it copies their state; otherwise see docs/recovery.md");
        }
    }

    private Finding findInReadable(AppliedIndex stored, RaftLogFiles log, Optional<TermIndex> snapshot)
            throws IOException {
        boolean hasVote = directories.hasVote();
        if (log.firstIndex().isEmpty() && snapshot.isEmpty() && !hasVote) {
            return stored.index() < 0 ? NOTHING : lost("there is a store and no Raft log");
        }
        Finding found = compare(stored, log, snapshot);
        return found.equals(COMPLETE) && !hasVote
                ? new Finding(Condition.VOTE_LOST, "the file of the node's term and vote is empty or missing")
                : found;
    }

    /** The last entry that log, snapshot or store know: none of them knows a higher term. */
    public TermIndex lastKnown() throws IOException {
        AppliedIndex stored = storedIndex();
        return Stream.of(
                        new RaftLogFiles(directories.log()).last(),
                        directories.snapshots().latest(),
                        Optional.of(TermIndex.valueOf(stored.term(), stored.index())))
                .flatMap(Optional::stream)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static Finding compare(AppliedIndex stored, RaftLogFiles log, Optional<TermIndex> snapshot)
            throws IOException {
        if (snapshot.isPresent() && contradicts(log, snapshot.get())) {
            return lost("the Raft log holds another entry than the snapshot at " + snapshot.get());
        }
        long base = snapshot.map(TermIndex::getIndex).orElse(-1L);
        boolean contiguous = isContiguousFrom(log, base);
        if (stored.index() <= base && log.openSegmentEndsBefore(base)) {
            return new Finding(Condition.SHORT_LOG, "the Raft log ends before the snapshot at " + base);
        }
        if (stored.index() <= base) {
            return contiguous ? COMPLETE : lost("the Raft log has a gap behind the snapshot at " + base);
        }
        TermIndex position = TermIndex.valueOf(stored.term(), stored.index());
        if (log.termOf(stored.index()).isEmpty()) {
            return endsAt(log, stored.index())
                    ? COMPLETE
                    : lost("the store stands at " + position + ", where the Raft log does not reach");
        }
        if (!contradicts(log, position)) {
            return COMPLETE;
        }
        String reason = "the Raft log holds another entry than the store at " + position;
        return contiguous ? new Finding(Condition.FOREIGN_STORE, reason) : lost(reason);
    }

    private static Finding lost(String reason) {
        return new Finding(Condition.LOST, reason);
    }

    private AppliedIndex storedIndex() {
        if (!Files.exists(directories.store())) {
            return AppliedIndex.NONE;
        }
        try (ShardStore store = stores.open(directories.store())) {
            int level = StoredRecords.featureLevel(store);
            if (level > FeatureLevel.SUPPORTED) {
                throw new NewerLevelException(level, FeatureLevel.SUPPORTED);
            }
            return store.appliedIndex();
        }
    }

    /** The log holds another entry at this index. */
    private static boolean contradicts(RaftLogFiles log, TermIndex position) throws IOException {
        return log.termOf(position.getIndex()).orElse(position.getTerm()) != position.getTerm();
    }

    /** The log has no gap after this index. */
    private static boolean isContiguousFrom(RaftLogFiles log, long index) {
        return log.firstIndex().orElse(index) <= index + 1;
    }

    /** The log was purged up to this index, and begins with the next. */
    private static boolean endsAt(RaftLogFiles log, long index) {
        return log.firstIndex().equals(OptionalLong.of(index + 1));
    }
}
