package io.muster.raft.files;

import io.muster.support.AtomicFile;
import io.muster.support.FileTrees;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/** A shard's directories on this node. Ratis's part is created atomically. */
public final class ShardDirectories {
    /** Ratis's metadata file and its keys. */
    private static final String METADATA = "raft-meta";

    /** Ratis's file with the last applied configuration entry. */
    private static final String CONFIGURATION = "raft-meta.conf";

    /** Marks a shard whose committed entries differ from the leader's. */
    private static final String DIVERGED_MARKER = "contradicts-the-leader";

    private static final String TERM = "term";

    private static final String VOTED_FOR = "votedFor";
    /** A placeholder candidate that uses up the node's vote. */
    private static final String NOBODY = "nobody";

    private final UUID group;
    private final String name;
    private final Path rafts;
    private final Path raft;
    private final Path store;
    private final Path joining;
    private final Path quarantine;

    /** @param directory the node's */
    public ShardDirectories(Path directory, RaftGroupId group) {
        this.group = group.getUuid();
        this.name = this.group.toString();
        this.rafts = raftOf(directory);
        this.raft = rafts.resolve(name);
        this.store = directory.resolve("stores").resolve(name);
        this.joining = directory.resolve("joining").resolve(name);
        this.quarantine = directory.resolve("set-aside");
    }

    /** Where Ratis keeps all shards of a node. */
    public static Path raftOf(Path directory) {
        return directory.resolve("raft");
    }

    /** The shard's Raft group. */
    public UUID group() {
        return group;
    }

    public Path store() {
        return store;
    }

    public Path log() {
        return raft.resolve("current");
    }

    public SnapshotDirectory snapshots() {
        return new SnapshotDirectory(raft.resolve("sm"));
    }

    /**
     * Whether this node's term and vote are there. Ratis 3.3.0 empties their file when the disk is full: it renames a new file over it
     * that it could not write. Without the file it would begin at term 0 and vote.
     */
    boolean hasVote() throws IOException {
        if (!Files.exists(metadata())) {
            return false;
        }
        Properties metadata = new Properties();
        try (BufferedReader file = Files.newBufferedReader(metadata())) {
            metadata.load(file);
        }
        return metadata.containsKey(TERM) && metadata.containsKey(VOTED_FOR);
    }

    /** The index of the last configuration entry that was applied here; -1 if that is unknown. */
    long configurationIndex() throws IOException {
        LogEntryProto entry = configuration();
        return entry.hasConfigurationEntry() ? entry.getIndex() : -1;
    }

    /** The last configuration entry that was applied here; an entry without a configuration if that is unknown. */
    LogEntryProto configuration() throws IOException {
        Path file = log().resolve(CONFIGURATION);
        try {
            return LogEntryProto.parseFrom(Files.exists(file) ? Files.readAllBytes(file) : new byte[0]);
        } catch (InvalidProtocolBufferException unreadable) {
            return LogEntryProto.getDefaultInstance();
        }
    }

    /** Copies the term, the vote and the configuration, as far as they are there. */
    void copyMetadataTo(ShardDirectories target) throws IOException {
        Files.createDirectories(target.log());
        for (String file : List.of(METADATA, CONFIGURATION)) {
            if (Files.exists(log().resolve(file))) {
                Files.copy(log().resolve(file), target.log().resolve(file));
            }
        }
    }

    /** Gives the log that is here a term, durably, and no vote in it or an earlier one. */
    public void resumeInTerm(long term) throws IOException {
        AtomicFile.write(metadata(), metadataOf(term));
    }

    private static byte[] metadataOf(long term) {
        return (TERM + "=" + term + "\n" + VOTED_FOR + "=" + (term == 0 ? "" : NOBODY) + "\n")
                .getBytes(StandardCharsets.UTF_8);
    }

    private Path metadata() {
        return log().resolve(METADATA);
    }

    /** Makes the next start quarantine these files, because their committed entries differ from the leader's. */
    public void markDiverged() throws IOException {
        Files.write(raft.resolve(DIVERGED_MARKER), new byte[0]);
        FileTrees.force(raft.resolve(DIVERGED_MARKER));
    }

    /** Whether {@link #markDiverged} was called on what is here. */
    boolean isDiverged() {
        return Files.exists(raft.resolve(DIVERGED_MARKER));
    }

    /** Whether this node once had the shard, and has quarantined it because something was missing. */
    public boolean isLost() throws IOException {
        return !Files.exists(raft)
                && FileTrees.list(quarantine).stream()
                        .anyMatch(path -> path.getFileName().toString().startsWith(name));
    }

    /** An empty directory for the files of a snapshot that {@link #join} makes this shard begin with. */
    public Path newSnapshot(TermIndex index) throws IOException {
        FileTrees.delete(joining);
        Path snapshot = new SnapshotDirectory(joining.resolve("sm")).pathOf(index);
        return Files.createDirectories(snapshot);
    }

    /** Gives the snapshot that {@link #newSnapshot} began its voters, as Ratis's log entry. */
    public void prepareVoters(byte[] configuration) throws IOException {
        Files.write(Files.createDirectories(joining.resolve("current")).resolve(CONFIGURATION), configuration);
    }

    /** Forgets what {@link #newSnapshot} began. */
    public void discardSnapshot() throws IOException {
        FileTrees.delete(joining);
    }

    /** Formats Ratis's part, durably: with the snapshot that was prepared, if any, and without a vote in this term or an earlier one. */
    public void join(long term) throws IOException {
        Path current = Files.createDirectories(joining.resolve("current"));
        Files.write(current.resolve(METADATA), metadataOf(term));
        FileTrees.force(joining);
        FileTrees.delete(raft); // no more than what a crash left of an attempt to format it
        Files.createDirectories(rafts);
        Files.move(joining, raft);
        FileTrees.force(raft);
    }

    /** Moves the store to {@code set-aside}, and the log too if {@code all}; returns their new directory. */
    public Path quarantine(boolean all) throws IOException {
        int number = 1;
        while (Files.exists(quarantine.resolve(name + "-" + number))) {
            number++;
        }
        Path target = Files.createDirectories(quarantine.resolve(name + "-" + number));
        // Move the log first: the next start detects a store without a log, but not a log without a store.
        if (all && Files.exists(raft)) {
            Files.move(raft, target.resolve("raft"));
        }
        if (Files.exists(store)) {
            Files.move(store, target.resolve("store"));
        }
        FileTrees.force(quarantine);
        return target;
    }
}
