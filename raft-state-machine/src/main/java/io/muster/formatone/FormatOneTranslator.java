package io.muster.formatone;

import com.google.protobuf.InvalidProtocolBufferException;
import io.muster.codec.LogEntryCodec;
import io.muster.codec.StoredRecords;
import io.muster.codec.WrittenEntry;
import io.muster.codec.proto.Records;
import io.muster.codec.value.UnknownRecordException;
import io.muster.codec.value.ValueCodec;
import io.muster.core.limit.MessageSizeLimits;
import io.muster.raft.files.StoppedShard;
import io.muster.raft.files.StoreLoader;
import io.muster.runtime.log.GroupBatch;
import io.muster.runtime.log.LogEntry;
import io.muster.runtime.log.ShardChange;
import io.muster.runtime.log.Token;
import io.muster.storage.ShardStore;
import io.muster.storage.StoreBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Translates the entries and stores of format 1. The result depends on the input alone, and a translated log builds the translated store.
 * So nodes that were at different points of one log still are.
 */
final class FormatOneTranslator implements StoppedShard.Translator {
    /** Format 1 ends at level 2, so its release does not open a store of this level. */
    static final int LEVEL = 3;

    private static final byte[] GROUPS = {'g'};
    private static final int ID_OFFSET = GROUPS.length + Integer.BYTES;

    /** The section of a group's token. In format 2 a second code follows it, and there is no higher section. */
    private static final byte TOKEN = 20;

    /** Every entry of format 2 names a feature level, in a field that format 1 does not have. */
    static boolean isOld(byte[] entry) {
        try {
            return Records.Entry.parseFrom(entry).getFeatureLevel() == 0;
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    /** Whether only format 1 has been applied to the store. A leader of format 2 begins by storing the cluster's identity. */
    static boolean isOld(ShardStore store) {
        return StoredRecords.featureLevel(store) < LEVEL
                && StoredRecords.identity(store).isEmpty()
                && !StoredRecords.lastEntry(store).equals(Token.NONE);
    }

    /** Reads all groups. */
    static boolean hasOldKeys(ShardStore store) {
        AtomicBoolean found = new AtomicBoolean();
        store.scan(GROUPS, (key, value) -> {
            found.set(isToken(key) || key[sectionOffset(key)] > TOKEN);
            return !found.get();
        });
        return found.get();
    }

    /** An old node has entries of format 2 if it ran beside a migrated leader. It stopped when it was to apply the first. */
    @Override
    public byte[] entry(byte[] bytes, boolean applied) {
        if (isOld(bytes)) {
            byte[] translated = LogEntryCodec.withStopMark(LogEntryCodec.encode(decodeEntry(bytes)));
            if (translated.length > MessageSizeLimits.DEFAULT.entryBytes()) {
                throw new UnknownRecordException(
                        "an entry of " + translated.length + " bytes is too large for the log");
            }
            return translated;
        }
        if (applied && LogEntryCodec.decode(bytes).evalTerm() > 0) {
            throw new UnknownRecordException("an entry of format 2 was applied to a store of format 1");
        }
        return bytes;
    }

    /** Each entry raises the level, so a store that is built from the log alone gets it too. */
    private static LogEntry decodeEntry(byte[] bytes) {
        Old.Entry old = ValueCodec.parse(Old.Entry.parser(), bytes, "a log entry");
        List<GroupBatch> batches = old.getBatchesList().stream()
                .map(batch -> new GroupBatch(
                        batch.getGroupId(),
                        new Token(batch.getBaseTerm(), batch.getBaseSequence()),
                        batch.getRecordsList().stream().map(OldRecords::decode).toList()))
                .toList();
        return new LogEntry(old.getEvalTerm(), old.getSequence(), batches, ShardChange.raise(LEVEL));
    }

    /** A migrated leader's snapshot is in format 2 already. */
    @Override
    public boolean isCurrent(ShardStore source) {
        return StoredRecords.featureLevel(source) >= LEVEL && !hasOldKeys(source);
    }

    @Override
    public void store(ShardStore source, StoreLoader target) {
        if (StoredRecords.identity(source).isPresent()) {
            throw new UnknownRecordException("a release of format 2 has written into a store of format 1");
        }
        source.scan(GROUPS, (key, value) -> {
            add(key, value, target.batch(key.length + value.length));
            return true;
        });
        StoredRecords.setLastEntry(target.batch(0), StoredRecords.lastEntry(source));
        StoredRecords.setFeatureLevel(target.batch(0), LEVEL);
    }

    /** A record takes the same way into the store as from the log. */
    private static void add(byte[] key, byte[] value, StoreBatch batch) {
        String groupId = new String(key, ID_OFFSET, sectionOffset(key) - ID_OFFSET, StandardCharsets.UTF_8);
        try {
            if (isToken(key)) {
                Records.Token token = Records.Token.parseFrom(value);
                StoredRecords.setToken(batch, groupId, new Token(token.getTerm(), token.getSequence()));
                return;
            }
            GroupBatch one =
                    new GroupBatch(groupId, Token.NONE, List.of(OldRecords.decode(Old.Record.parseFrom(value))));
            WrittenEntry written = LogEntryCodec.decode(LogEntryCodec.encode(new LogEntry(0, 0, List.of(one))));
            written.batches().get(0).writes().forEach(batch::add);
        } catch (InvalidProtocolBufferException e) {
            throw new UnknownRecordException("a value of group " + groupId + " is not a record", e);
        }
    }

    private static boolean isToken(byte[] key) {
        return key.length == sectionOffset(key) + 1 && key[key.length - 1] == TOKEN;
    }

    private static int sectionOffset(byte[] key) {
        return ID_OFFSET + ByteBuffer.wrap(key).getInt(GROUPS.length);
    }
}
