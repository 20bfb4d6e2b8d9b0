package io.muster.node.data;

import io.muster.codec.value.UnknownRecordException;
import io.muster.formatone.FormatOne;
import io.muster.raft.config.RaftMember;
import io.muster.raft.files.StoppedShard;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.client.AdminPeers.Peer;
import io.muster.rpc.client.PeerGreetings;
import io.muster.security.ClusterCredentials;
import io.muster.security.ClusterTls;
import io.muster.session.NodeIdentity;
import io.muster.storage.StoreException;
import io.muster.support.AtomicFile;
import io.muster.support.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The format of a data directory, which its file {@code format} records (ADR 21). Whatever writes into the directory recognises the format
 * first. Releases before that file left none, so their directories are recognised by content.
 */
public final class DataFormat {
    /** The format that this version writes. */
    public static final int CURRENT = 2;

    private static final String FILE = "format";
    private static final int MAX_FILE_BYTES = 16;

    /** The first call of a process is slow. A stopped node refuses the connection at once. */
    private static final Duration GREETING_TIMEOUT = Duration.ofSeconds(4);

    /** Every log directory of a Kafka broker has this file. */
    private static final String KAFKA_FILE = "meta.properties";

    private final MembershipConfig config;
    private final FormatOne old;

    public DataFormat(MembershipConfig config) {
        this.config = config;
        this.old = new FormatOne(config.dataDirectory(), config.cluster());
    }

    /**
     * Recognises the format, and writes nothing.
     *
     * @return whether it is format 1; otherwise the directory is current or has no data
     * @throws StartException if the directory is of a newer format, not Muster's, or of format 1 and cannot be migrated
     */
    public boolean needsMigration() throws StartException {
        Path directory = config.dataDirectory();
        boolean recorded = isRecorded(directory);
        List<String> marks = Stream.of(FILE, IdentityFile.NAME)
                .filter(name -> Files.exists(directory.resolve(name)))
                .toList();
        try {
            if (old.isPresent(marks, recorded)) {
                return true;
            }
            if (marks.isEmpty()) {
                requireNothingForeign();
            }
            return false;
        } catch (IOException | UnknownRecordException e) {
            throw new StartException(directory + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** Other files do no harm: operators keep logs and configurations in the directory. */
    private void requireNothingForeign() throws IOException {
        Path directory = config.dataDirectory();
        if (Files.exists(directory.resolve(KAFKA_FILE))) {
            throw new IOException("it is a Kafka broker's. Give node.dataDirectory a directory of its own");
        }
        if (StoppedShard.of(directory, config.cluster()).stream().anyMatch(StoppedShard::exists)) {
            return;
        }
        for (String name : List.of("raft", "stores")) {
            if (Files.isRegularFile(directory.resolve(name))
                    || FileTrees.list(directory.resolve(name)).stream()
                            .anyMatch(path -> !path.endsWith("lost+found"))) {
                throw new IOException("'" + name + "' in it is not the data of a Muster cluster named "
                        + config.cluster().clusterName() + ". Correct cluster.name or node.dataDirectory");
            }
        }
    }

    /**
     * Checks only the recorded format, which is all that matters to a node without a coordinator.
     *
     * @return whether a format is recorded
     * @throws StartException if it is not the current one
     */
    public static boolean isRecorded(Path directory) throws StartException {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return false;
        }
        int format = numberIn(file);
        if (format > CURRENT) {
            throw new StartException(directory + " is in format " + format + ", and this version reads none above "
                    + CURRENT + ": start the newer version again");
        }
        if (format != CURRENT) {
            throw new StartException(
                    file
                            + " names no format of Muster's data: correct node.dataDirectory, or delete the file if it is damaged");
        }
        return true;
    }

    /** 0 if it holds no number. */
    private static int numberIn(Path file) throws StartException {
        try {
            String text = Files.isRegularFile(file) && Files.size(file) <= MAX_FILE_BYTES
                    ? Files.readString(file, StandardCharsets.ISO_8859_1).strip()
                    : "";
            return text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
        } catch (IOException e) {
            throw new StartException(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** For commands that work on the current format only. */
    public void requireCurrent() throws StartException {
        if (needsMigration()) {
            throw new StartException(config.dataDirectory()
                    + " holds a node's data in format 1: start 'muster server' once, which migrates it");
        }
    }

    /**
     * Migrates the directory if it needs that. The caller holds the directory's lock.
     *
     * @throws StartException if another node still runs on format 1, or the migration fails; the old files are kept
     */
    public void migrate(@Nullable ClusterCredentials credentials) throws StartException {
        if (!needsMigration()) {
            return;
        }
        requireOldNodesStopped(credentials);
        try {
            old.migrate();
        } catch (IOException | UncheckedIOException | StoreException | UnknownRecordException e) {
            throw new StartException(
                    config.dataDirectory() + " was not migrated from format 1: " + e.getMessage()
                            + ". The old files are kept. If the disk is full, make room and start again. If the data is damaged"
                            + " and the other nodes are well, empty the directory",
                    e);
        }
    }

    /** This only spares the operator a half-upgraded cluster; safety does not depend on it. Format 1 had no TLS between nodes. */
    private void requireOldNodesStopped(@Nullable ClusterCredentials credentials) throws StartException {
        List<Peer> others = AdminPeers.of(RaftMember.directoryOf(config.members())).stream()
                .filter(peer -> !peer.nodeId().equals(config.nodeId()))
                .toList();
        NodeIdentity self = new NodeIdentity(config.nodeId(), config.cluster(), () -> "", false);
        PeerGreetings greetings =
                new PeerGreetings(self, others, credentials instanceof ClusterTls ? null : credentials);
        for (PeerGreetings.Answer answer : greetings.greetAll(GREETING_TIMEOUT)) {
            if (answer instanceof PeerGreetings.Answer.NoAnswer silent && silent.isUnimplemented()) {
                throw new StartException("node " + silent.nodeId() + " still runs a release of format 1, so "
                        + config.dataDirectory() + " was not migrated: stop all nodes, then start this version");
            }
        }
    }

    /** Records the current format in a recognised directory that needs no migration. */
    static void record(Path directory) throws StartException {
        Path file = directory.resolve(FILE);
        try {
            if (!Files.exists(file)) {
                AtomicFile.write(file, (CURRENT + "\n").getBytes(StandardCharsets.US_ASCII));
            }
        } catch (IOException e) {
            throw new StartException(file + " cannot be written: " + e.getMessage(), e);
        }
    }
}
