package io.muster.raft.files;

import io.muster.raft.files.SegmentFile.Position;
import io.muster.support.FileTrees;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The first place where a shard's log cannot be read, and what the bytes from there on show about the cause (ADR 7).
 *
 * @param at the first entry that cannot be read
 */
public record LogDamage(Kind kind, Path segment, Position at) {
    private static final Logger LOG = LoggerFactory.getLogger(LogDamage.class);

    /** Ratis syncs after this many entries at the latest. */
    private static final int MAX_UNSYNCED_ENTRIES = RaftServerConfigKeys.Log.FORCE_SYNC_NUM_DEFAULT;

    /** Whether the entry can have been acknowledged, which Ratis does only after a sync. */
    enum Kind {
        /** A write did not finish, so nothing from here on was acknowledged. */
        TORN,
        /** The entry was written to its end, and no intact one follows. It may have been acknowledged. */
        MAYBE_SYNCED,
        /** The entry had been synced. */
        SYNCED
    }

    /** Classifies what lies at this position of the segment that was being written. */
    static LogDamage ofOpenSegment(Path path, SegmentFile segment, Position at) throws IOException {
        Optional<Position> later = segment.intactFrom(at);
        if (later.isEmpty()) {
            return new LogDamage(segment.isWholeEntry(at.offset()) ? Kind.MAYBE_SYNCED : Kind.TORN, path, at);
        }
        // The sectors of one sync reach the disk in any order. The header has a sync of its own.
        boolean torn = at.offset() > 0
                && segment.hasUnwrittenSector(at.offset(), later.get().offset())
                && segment.intactFrom(new Position(at.index() + MAX_UNSYNCED_ENTRIES, at.offset()))
                        .isEmpty();
        return new LogDamage(torn ? Kind.TORN : Kind.SYNCED, path, at);
    }

    /** Its position, as a clause for a message. */
    String describe() {
        return "entry " + at.index() + " is damaged, at byte " + at.offset() + " of " + segment;
    }

    boolean mayBeAcknowledged(long committedIndex) {
        return kind != Kind.TORN || at.index() <= committedIndex;
    }

    /** For a reader that leaves the file as it is. */
    public void logLeftOut() {
        LOG.atWarn()
                .addKeyValue("index", at.index())
                .addKeyValue("file", segment)
                .log(
                        "the log ends in an unfinished write, as after a power cut; it was never acknowledged and is left out");
    }

    /** Removes the damaged entry and all after it, durably. */
    public void cutOff() throws IOException {
        if (at.offset() == 0) {
            Files.delete(segment);
            FileTrees.force(segment);
            return;
        }
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.truncate(at.offset()).force(true);
        }
    }
}
