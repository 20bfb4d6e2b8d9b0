package io.muster.raft.join;

import io.muster.cluster.NodeDirectory;
import io.muster.raft.files.ShardDirectories;
import io.muster.raft.join.JoinDecision.Copy;
import io.muster.raft.join.JoinDecision.Resume;
import io.muster.raft.join.JoinDecision.StartEmpty;
import io.muster.raft.join.JoinDecision.Wait;
import io.muster.raft.peer.PeerState;
import io.muster.raft.peer.RaftPeers;
import io.muster.support.RepeatFilter;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Initializes a missing shard: with an empty log if no member has one, otherwise with a copy of the leader's state. Also finds a safe
 * term for a node that has lost its term and vote.
 */
public final class ShardJoiner {
    private static final Logger LOG = LoggerFactory.getLogger(ShardJoiner.class);

    /** A peer that starts later wakes this node by calling it. Polling covers peers that were up but had no answer. */
    private static final long PERIOD_MILLIS = 200;

    private final String selfId;
    private final RaftPeers peers;
    /** Has a permit when another member's answer may have changed. */
    private final Semaphore wakeUps = new Semaphore(0);

    private volatile Set<String> unreachable = Set.of();
    private final RepeatFilter waitReasons = new RepeatFilter();

    /** The directory no longer lists the member that this node has started as. */
    public static final class NotListedException extends IOException {}

    /** @param selfId this node's member id */
    public ShardJoiner(String selfId, RaftPeers peers) {
        this.selfId = selfId;
        this.peers = peers;
    }

    /** A member has called: if it was unreachable before, it will answer now. */
    public void onContact(String id) {
        if (unreachable.stream().map(NodeDirectory::nodeIdOf).anyMatch(id::equals)) {
            wakeUps.release();
        }
    }

    boolean isAlone() {
        return peers.nodes().current().nodes().size() == 1;
    }

    /**
     * Formats the shard's directories; returns when that is done, however long it takes.
     *
     * @throws IOException if the disk fails, or the thread is interrupted
     */
    void join(int shard, ShardDirectories directories) throws IOException {
        while (true) {
            JoinDecision decision = decide(directories.group(), JoinDecision::of);
            if (decision instanceof StartEmpty empty) {
                directories.discardSnapshot();
                directories.join(empty.term());
                LOG.atInfo()
                        .addKeyValue("shard", shard)
                        .log("no node holds the shard: it begins here, with the others");
                return;
            }
            if (decision instanceof Copy copy && tryCopy(shard, directories, copy)) {
                return;
            }
            if (decision instanceof Wait wait) {
                logWait(shard, "this node holds nothing of the shard and waits", wait.reason());
            }
            await();
        }
    }

    /**
     * Finds and writes a term for a node that has its log but no term; returns when that is done, however long it takes.
     *
     * @param lastTerm the highest term that its log knows
     * @throws IOException if the disk fails, or the thread is interrupted
     */
    void findTerm(int shard, ShardDirectories directories, long lastTerm) throws IOException {
        while (true) {
            JoinDecision decision = decide(
                    directories.group(), (others, answers) -> JoinDecision.ofLostVote(lastTerm, others, answers));
            if (decision instanceof Resume resume) {
                directories.resumeInTerm(resume.term());
                LOG.atWarn()
                        .addKeyValue("shard", shard)
                        .addKeyValue("lastTerm", lastTerm)
                        .addKeyValue("term", resume.term())
                        .log(
                                "this node had lost its term and vote, as when the disk is full; it goes on with its log and"
                                        + " votes in later terms only");
                return;
            }
            if (decision instanceof Wait wait) {
                logWait(
                        shard,
                        "this node has lost its term and vote, and waits to find a term to go on in",
                        wait.reason());
            }
            await();
        }
    }

    /** Asks every node of the newest directory that any of them knows, the joining and the leaving ones too. */
    private JoinDecision decide(UUID group, BiFunction<Set<String>, Map<String, PeerState>, JoinDecision> rule)
            throws NotListedException {
        NodeDirectory asked = peers.nodes().current();
        NodeDirectory.Node self = asked.member(selfId).orElseThrow(NotListedException::new);
        Set<String> others = peers.othersIn(asked);
        Map<String, PeerState> answers = peers.askAll(others, peer -> peer.state(group));
        unreachable = others.stream().filter(id -> !answers.containsKey(id)).collect(Collectors.toSet());
        answers.values().forEach(answer -> peers.nodes().offer(answer.nodes()));
        if (answers.values().stream().anyMatch(answer -> answer.nodes().version() > asked.version())) {
            return new Wait("the cluster's nodes have changed");
        }
        JoinDecision decision = rule.apply(others, answers);
        if (decision instanceof Copy && self.state() == NodeDirectory.State.LEAVING) {
            return new Wait("this node is being removed");
        }
        return decision instanceof StartEmpty && asked.isStored()
                ? new Wait("no node holds the shard, although the cluster has had it")
                : decision;
    }

    private boolean tryCopy(int shard, ShardDirectories directories, Copy decision) throws IOException {
        Optional<TermIndex> copied;
        try {
            copied = peers.peer(decision.leaderId()).copy(decision.atLeast(), directories);
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            LOG.atInfo()
                    .addKeyValue("leaderId", decision.leaderId())
                    .addKeyValue("reason", e)
                    .log("no copy yet");
            return false;
        }
        if (copied.isEmpty()) {
            return false;
        }
        directories.join(decision.term());
        LOG.atInfo()
                .addKeyValue("shard", shard)
                .addKeyValue("leaderId", decision.leaderId())
                .addKeyValue("upTo", copied.get())
                .log("this node held nothing of the shard and has copied the leader's state");
        return true;
    }

    /** Logs each reason once, because the wait may be long. */
    private void logWait(int shard, String message, String reason) {
        if (waitReasons.isNew(reason)) {
            LOG.atWarn()
                    .addKeyValue("shard", shard)
                    .addKeyValue("reason", reason)
                    .log(message);
        }
    }

    private void await() throws IOException {
        try {
            if (wakeUps.tryAcquire(PERIOD_MILLIS, TimeUnit.MILLISECONDS)) {
                wakeUps.drainPermits();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the node waited to join", e);
        }
    }
}
