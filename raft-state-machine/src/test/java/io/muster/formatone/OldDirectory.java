package io.muster.formatone;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.TextFormat;
import io.muster.cluster.ClusterIdentity;
import io.muster.codec.proto.Records;
import io.muster.raft.config.RaftMember;
import io.muster.storage.AppliedIndex;
import io.muster.storage.RocksShardStore;
import io.muster.storage.ShardStore;
import io.muster.storage.StoreBatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * Writes data directories of format 1 at chosen points of one log, which a real release cannot be made to stop at. All is in term 1. Entry
 * 0 has the voters, and each later entry {@code i} creates the consumer group {@code gi} with epoch {@code i}.
 */
final class OldDirectory {
    private final Path directory;
    private final List<RaftMember> members;
    private final String group;

    OldDirectory(Path directory, List<RaftMember> members, int shard) {
        this.directory = directory;
        this.members = members;
        this.group =
                UUID.nameUUIDFromBytes(("muster/old/" + shard).getBytes(UTF_8)).toString();
    }

    static ClusterIdentity cluster(List<RaftMember> members, int shards) {
        return new ClusterIdentity(
                "old", "", shards, members.stream().map(RaftMember::id).toList());
    }

    Path store() {
        return directory.resolve("stores").resolve(group);
    }

    Path segment() {
        return directory.resolve("raft").resolve(group).resolve("current/log_inprogress_0");
    }

    /** Writes the log up to this index, and the Raft metadata. */
    OldDirectory log(int last) throws IOException {
        Path current = Files.createDirectories(segment().getParent());
        Files.createDirectories(directory.resolve("stores"));
        RaftConfigurationProto.Builder voters = RaftConfigurationProto.newBuilder();
        members.forEach(member -> voters.addPeers(RaftPeerProto.newBuilder()
                .setId(ByteString.copyFromUtf8(member.id()))
                .setAddress(member.address())
                .setStartupRole(RaftPeerRole.FOLLOWER)));
        LogEntryProto first = LogEntryProto.newBuilder()
                .setTerm(1)
                .setConfigurationEntry(voters)
                .build();
        Files.writeString(current.resolve("raft-meta"), "term=1\nvotedFor=n1\n");
        Files.write(current.resolve("raft-meta.conf"), first.toByteArray());
        Files.writeString(segment(), "RaftLog1");
        Files.write(segment(), frame(first), StandardOpenOption.APPEND);
        for (int index = 1; index <= last; index++) {
            append(index, entry(index));
        }
        return this;
    }

    void append(int index, byte[] data) throws IOException {
        LogEntryProto entry = LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setClientId(ByteString.copyFrom(new byte[16]))
                        .setCallId(index)
                        .setLogData(ByteString.copyFrom(data)))
                .build();
        Files.write(segment(), frame(entry), StandardOpenOption.APPEND);
    }

    private static byte[] frame(LogEntryProto entry) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        entry.writeDelimitedTo(bytes);
        CRC32C checksum = new CRC32C();
        checksum.update(bytes.toByteArray());
        bytes.write(ByteBuffer.allocate(4).putInt((int) checksum.getValue()).array());
        return bytes.toByteArray();
    }

    static byte[] entry(int index) {
        return Old.Entry.newBuilder()
                .setEvalTerm(1)
                .setSequence(index)
                .addBatches(Old.Batch.newBuilder().setGroupId("g" + index).addRecords(groupSet(index)))
                .build()
                .toByteArray();
    }

    private static Old.Record groupSet(int epoch) {
        return record("consumer_group { group_epoch: " + epoch + " }");
    }

    static Old.Record record(String text) {
        try {
            return TextFormat.parse(text, Old.Record.class);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(text, e);
        }
    }

    OldDirectory store(int applied) {
        fill(store(), applied);
        return this;
    }

    OldDirectory snapshot(int applied) {
        fill(snapshotOf(applied), applied);
        return this;
    }

    Path snapshotOf(int applied) {
        return directory.resolve("raft").resolve(group).resolve("sm/snapshot.1_" + applied);
    }

    private static void fill(Path path, int applied) {
        StoreBatch batch = new StoreBatch();
        for (int index = 1; index <= applied; index++) {
            byte[] token = Records.Token.newBuilder()
                    .setTerm(1)
                    .setSequence(index)
                    .build()
                    .toByteArray();
            batch.put(key("g" + index, 20), token)
                    .put(key("g" + index, 30), groupSet(index).toByteArray())
                    .put("se".getBytes(UTF_8), token);
        }
        try (ShardStore store = RocksShardStore.open(path)) {
            store.apply(batch, new AppliedIndex(1, applied));
        }
    }

    private static byte[] key(String groupId, int section) {
        byte[] id = groupId.getBytes(UTF_8);
        return ByteBuffer.allocate(id.length + 6)
                .put((byte) 'g')
                .putInt(id.length)
                .put(id)
                .put((byte) section)
                .array();
    }

    /** The checksums of all files under these names, by relative path. */
    static Map<String, Integer> files(Path directory, String... names) throws IOException {
        Map<String, Integer> files = new TreeMap<>();
        for (String name : names) {
            try (Stream<Path> paths = Files.walk(directory.resolve(name))) {
                for (Path path : paths.toList()) {
                    files.put(
                            directory.relativize(path).toString(),
                            Files.isDirectory(path) ? 0 : Arrays.hashCode(Files.readAllBytes(path)));
                }
            }
        }
        return files;
    }
}
