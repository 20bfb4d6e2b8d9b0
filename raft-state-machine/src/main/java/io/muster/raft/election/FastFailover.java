package io.muster.raft.election;

import io.muster.cluster.NodeDirectory;
import io.muster.raft.config.RaftConfig;
import io.muster.raft.join.ShardVoters;
import io.muster.raft.peer.MemberView;
import io.muster.raft.peer.RaftPeers;
import io.muster.support.DaemonThreads;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.NetUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a shard's leader whose process has died, without waiting for the election timeout (ADR 14). If that is not certain it
 * does nothing, and the timeout decides.
 */
public final class FastFailover implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FastFailover.class);
    private static final int CONNECT_MILLIS = 200;
    private static final long RECHECK_MILLIS = 10;
    private static final long WARM_UP_MILLIS = 2_000;

    private final int shard;
    private final RaftServer.Division division;
    private final RaftGroupId group;
    private final RaftConfig.Timing timing;
    private final LeaderStreamWatch streams;
    private final RaftPeers peers;

    private final ElectionCalls calls;
    private final Semaphore dropped = new Semaphore(0);
    private volatile BooleanSupplier avoidsLeading = () -> false;
    private volatile boolean closed;

    public FastFailover(
            int shard,
            RaftServer.Division division,
            RaftConfig.Timing timing,
            LeaderStreamWatch streams,
            RaftPeers peers) {
        this.shard = shard;
        this.division = division;
        this.group = division.getMemberId().getGroupId();
        this.timing = timing;
        this.streams = streams;
        this.peers = peers;

        this.calls = new ElectionCalls(division);
    }

    public void start() {
        DaemonThreads.start("raft-failover-" + shard, this::run);
    }

    /** Reports that a stream from a leader of this shard has ended; returns at once. */
    public void onStreamDropped() {
        dropped.release();
    }

    public void avoidLeading(BooleanSupplier condition) {
        avoidsLeading = condition;
    }

    /** What this node sees now. Tries the leader's port if its stream has ended. Any thread. */
    public MemberView view() {
        DivisionInfo info = division.getInfo();
        long term = info.getCurrentTerm();
        RaftPeerId leader = info.getLeaderId();
        boolean dead = leader != null
                && isLeaderStreamDropped(term)
                && refusesConnections(leader)
                && isLeaderStreamDropped(term);
        TermIndex last = division.getRaftLog().getLastEntryTermIndex();
        return new MemberView(
                term,
                dead,
                Objects.requireNonNullElse(last, division.getStateMachine().getLastAppliedTermIndex()),
                avoidsLeading.getAsBoolean());
    }

    private boolean isLeaderStreamDropped(long term) {
        return timing.fastFailover()
                && division.getInfo().isFollower()
                && division.getInfo().getCurrentTerm() == term
                && streams.isDropped(group, term);
    }

    /** Only a refusal counts. A timeout, a missing route or an unknown name says nothing about the process. */
    private boolean refusesConnections(RaftPeerId leader) {
        Optional<NodeDirectory.Node> listed = peers.nodes().current().member(leader.toString());
        if (listed.isEmpty()) {
            return false;
        }
        try (Socket socket = new Socket()) {
            socket.connect(NetUtils.createSocketAddr(listed.get().raftAddress()), CONNECT_MILLIS);
            return false;
        } catch (IOException e) {
            return e instanceof ConnectException;
        }
    }

    private void run() {
        while (!closed) {
            try {
                if (dropped.tryAcquire(WARM_UP_MILLIS, TimeUnit.MILLISECONDS)) {
                    dropped.drainPermits();
                    checkLeader(division.getInfo().getCurrentTerm());
                } else {
                    warmUpElection();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            } catch (IOException | RuntimeException e) {
                LOG.debug("the leader of shard {} cannot be checked", shard, e);
            }
        }
    }

    /** Checks repeatedly: a dying process closes its sockets in any order, and the members notice at different moments. */
    private void checkLeader(long term) throws IOException, InterruptedException {
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timing.electionTimeoutMaxMillis());
        for (int round = 1; !closed && isLeaderStreamDropped(term) && System.nanoTime() - endNanos < 0; round++) {
            startElectionIfChosen(term);
            Thread.sleep(RECHECK_MILLIS * round);
        }
    }

    private void startElectionIfChosen(long term) throws IOException {
        RaftPeerId leader = division.getInfo().getLeaderId();
        MemberView own = view();
        if (leader == null || !own.leaderDead() || !isVoterOfSingleMajority()) {
            return;
        }
        String selfId = division.getId().toString();
        Map<String, MemberView> views = new TreeMap<>(otherVoters(id -> !id.equals(leader.toString())));
        views.put(selfId, own);
        boolean chosen = Succession.of(shard, ShardVoters.of(division))
                .candidate(term, views)
                .equals(Optional.of(selfId));
        if (chosen && isLeaderStreamDropped(term) && calls.startElection(leader, own.lastEntry())) {
            LOG.atInfo()
                    .addKeyValue("shard", shard)
                    .addKeyValue("leaderId", leader)
                    .addKeyValue("term", term)
                    .addKeyValue("witnesses", views.keySet())
                    .log("the leader's process is gone; this node stands for election at once");
        }
    }

    /** Whether this node votes, and one majority decides. */
    private boolean isVoterOfSingleMajority() {
        return !ShardVoters.isJoint(division) && ShardVoters.includesSelf(division);
    }

    /**
     * Only a leader keeps its connections up, so an election would begin by connecting and loading classes, or by waiting out the
     * back-off from a long outage. A member with an empty log is left alone: it would grant the pre-vote, and restart its timer.
     */
    private void warmUpElection() throws IOException {
        if (division.getInfo().isLeader() || !isVoterOfSingleMajority()) {
            return;
        }
        for (Map.Entry<String, MemberView> voter : otherVoters(id -> true).entrySet()) {
            if (voter.getValue().lastEntry().getTerm() > 0) {
                calls.warmUp(RaftPeerId.valueOf(voter.getKey()));
            }
        }
    }

    private Map<String, MemberView> otherVoters(Predicate<String> wanted) {
        List<String> ids = ShardVoters.of(division).stream()
                .filter(id -> wanted.test(id) && !id.equals(division.getId().toString()))
                .toList();
        return peers.views(ids, group.getUuid());
    }

    /** The thread is not interrupted: it may be writing the node's term and vote. */
    @Override
    public void close() {
        closed = true;
        dropped.release();
    }
}
