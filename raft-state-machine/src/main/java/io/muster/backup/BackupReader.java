package io.muster.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import io.muster.backup.proto.BackupWire;
import io.muster.codec.RestoredRecords;
import io.muster.core.message.FeatureLevel;
import io.muster.storage.AppliedIndex;
import io.muster.storage.StoreDigest;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/** Reads and checks a backup file. Holds one frame in memory. */
public final class BackupReader {
    private final Path file;
    private final MessageDigest digest = StoreDigest.sha256();
    private final DataInputStream in;
    private long groups;

    /** Receives the entries of each shard in key order, shard after shard. */
    @FunctionalInterface
    public interface EntrySink {
        void accept(int shard, byte[] key, byte[] value) throws IOException;
    }

    private BackupReader(Path file, InputStream source) {
        this.file = file;
        this.in = new DataInputStream(new DigestInputStream(new BufferedInputStream(source), digest));
    }

    /**
     * Reads the file from end to end.
     *
     * @throws BackupException if it is missing, no backup, truncated, damaged, or from a version too new for this one
     */
    public static BackupSummary check(Path file) throws IOException {
        BackupSummary backup = checkIntact(file);
        if (backup.featureLevel() > FeatureLevel.SUPPORTED) {
            throw new BackupException("%s has feature level %s, but this version reads up to %s: use Muster %s or later"
                    .formatted(
                            file,
                            backup.featureLevel(),
                            FeatureLevel.SUPPORTED,
                            backup.origin().musterVersion()));
        }
        return backup;
    }

    /** Like {@link #check}, but for any feature level: a command may take a backup that only a later release can restore. */
    public static BackupSummary checkIntact(Path file) throws IOException {
        return read(file, (shard, key, value) -> {});
    }

    /** Like {@link #checkIntact}. The sink gets the entries before the checksum is known, so its work counts only if this returns. */
    public static BackupSummary read(Path file, EntrySink sink) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
            throw new BackupException(file + " is not a readable file");
        }
        try (InputStream source = Files.newInputStream(file)) {
            return new BackupReader(file, source).read(sink);
        } catch (EOFException e) {
            throw new BackupException(
                    file + " is truncated or damaged: it ends too early, after " + Files.size(file) + " bytes");
        }
    }

    private BackupSummary read(EntrySink sink) throws IOException {
        int version = readVersion();
        BackupWire.Header header = nextFrame().getHeader();
        BackupWire.Frame frame = nextFrame();
        while (frame.hasEntries()) {
            take(frame.getEntries(), header.getShardsCount(), sink);
            frame = nextFrame();
        }
        String checksum = readChecksum();
        if (!frame.hasEnd() || header.getShardsCount() == 0) {
            throw damaged("its frames are out of order");
        }
        int level = Math.max(header.getFeatureLevel(), header.getHigherFeatureLevel());
        List<AppliedIndex> shards = header.getShardsList().stream()
                .map(at -> new AppliedIndex(at.getTerm(), at.getIndex()))
                .toList();
        return new BackupSummary(origin(header), version, level, shards, groups, Files.size(file), checksum);
    }

    private int readVersion() throws IOException {
        if (in.readLong() != BackupFormat.MAGIC) {
            throw new BackupException(file + " is not a Muster backup");
        }
        int version = in.readInt();
        if (version != BackupFormat.VERSION) {
            throw new BackupException(
                    "%s has backup format %s, but this version reads format %s: use the Muster version that wrote it"
                            .formatted(file, version, BackupFormat.VERSION));
        }
        return version;
    }

    private BackupWire.Frame nextFrame() throws IOException {
        int length = in.readInt();
        if (length < 0 || length > BackupFormat.MAX_FRAME_BYTES) {
            throw damaged("a frame has an impossible length");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        try {
            return BackupWire.Frame.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw damaged("a frame cannot be parsed");
        }
    }

    private void take(BackupWire.Entries entries, int shards, EntrySink sink) throws IOException {
        if (entries.getShard() < 0 || entries.getShard() >= shards) {
            throw damaged("it has entries of a shard that its header lacks");
        }
        for (BackupWire.Entry entry : entries.getEntriesList()) {
            byte[] key = entry.getKey().toByteArray();
            groups += RestoredRecords.isGroupKey(key) ? 1 : 0;
            sink.accept(entries.getShard(), key, entry.getValue().toByteArray());
        }
    }

    private String readChecksum() throws IOException {
        byte[] computed = digest.digest();
        byte[] stored = new byte[computed.length];
        in.readFully(stored);
        if (!Arrays.equals(computed, stored)) {
            throw damaged("its checksum does not match");
        }
        if (in.read() >= 0) {
            throw damaged("data follows its checksum");
        }
        return HexFormat.of().formatHex(stored);
    }

    private static BackupOrigin origin(BackupWire.Header header) {
        return new BackupOrigin(
                header.getClusterName(),
                header.getIncarnation(),
                header.getNodeId(),
                header.getMusterVersion(),
                Instant.ofEpochMilli(header.getTakenAtMillis()));
    }

    private BackupException damaged(String how) {
        return new BackupException(file + " is damaged: " + how);
    }
}
