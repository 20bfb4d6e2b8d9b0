package io.muster.backup;

import com.google.protobuf.UnsafeByteOperations;
import io.muster.backup.proto.BackupWire;
import io.muster.codec.StoredRecords;
import io.muster.storage.ShardStore;
import io.muster.storage.StoreDigest;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.List;

/** Writes a backup file. Holds one frame in memory. */
public final class BackupWriter {
    private final MessageDigest digest = StoreDigest.sha256();
    private final DataOutputStream out;
    private BackupWire.Entries.Builder pending = BackupWire.Entries.newBuilder();
    private int pendingBytes;

    private BackupWriter(OutputStream target) {
        this.out = new DataOutputStream(new DigestOutputStream(target, digest));
    }

    /**
     * Writes a whole file, and neither flushes nor closes the target.
     *
     * @param shards the stores of all shards in order; nothing may be applied to them meanwhile
     */
    public static void write(BackupOrigin origin, List<ShardStore> shards, OutputStream target) throws IOException {
        BackupWriter writer = new BackupWriter(target);
        writer.out.writeLong(BackupFormat.MAGIC);
        writer.out.writeInt(BackupFormat.VERSION);
        try {
            writer.write(BackupWire.Frame.newBuilder().setHeader(header(origin, shards)));
            for (int shard = 0; shard < shards.size(); shard++) {
                writer.write(shard, shards.get(shard));
            }
            writer.write(BackupWire.Frame.newBuilder().setEnd(BackupWire.End.getDefaultInstance()));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        target.write(writer.digest.digest());
    }

    private static BackupWire.Header.Builder header(BackupOrigin origin, List<ShardStore> shards) {
        int level = shards.stream().mapToInt(StoredRecords::featureLevel).max().orElseThrow();
        BackupWire.Header.Builder header = BackupWire.Header.newBuilder()
                .setClusterName(origin.clusterName())
                .setIncarnation(origin.incarnation())
                .setNodeId(origin.nodeId())
                .setMusterVersion(origin.musterVersion())
                .setTakenAtMillis(origin.takenAt().toEpochMilli())
                .setFeatureLevel(Math.min(level, BackupFormat.LAST_PLAIN_LEVEL))
                .setHigherFeatureLevel(level > BackupFormat.LAST_PLAIN_LEVEL ? level : 0);
        shards.forEach(store -> header.addShards(BackupWire.Position.newBuilder()
                .setTerm(store.appliedIndex().term())
                .setIndex(store.appliedIndex().index())));
        return header;
    }

    private void write(int shard, ShardStore store) {
        store.forEach((key, value) -> {
            BackupWire.Entry entry = BackupWire.Entry.newBuilder()
                    .setKey(UnsafeByteOperations.unsafeWrap(key))
                    .setValue(UnsafeByteOperations.unsafeWrap(value))
                    .build();
            pending.addEntries(entry);
            pendingBytes += entry.getSerializedSize();
            if (pendingBytes >= BackupFormat.FRAME_BYTES) {
                writePending(shard);
            }
        });
        writePending(shard);
    }

    private void writePending(int shard) {
        write(BackupWire.Frame.newBuilder().setEntries(pending.setShard(shard)));
        pending = BackupWire.Entries.newBuilder();
        pendingBytes = 0;
    }

    private void write(BackupWire.Frame.Builder frame) {
        byte[] bytes = frame.build().toByteArray();
        try {
            out.writeInt(bytes.length);
            out.write(bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
