package io.muster.raft.join;

import io.muster.raft.apply.FatalHandler;
import io.muster.raft.files.ShardDirectories;
import io.muster.raft.peer.RaftPeers;
import io.muster.raft.proto.JoinWire.CompareReply.Agreement;
import io.muster.support.Scheduler;
import io.muster.support.ThreadOwner;
import java.io.IOException;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the last entry that a node has applied with its leader's, as long as no new one comes. They differ only if a disk has lost
 * what it acknowledged, as when most nodes were put back to an earlier state. Ratis 3.3.0 then refuses the leader's entries for ever,
 * many times a second, without a useful message. So the node is stopped, and fetches the leader's state when it is
 * started again.
 */
public final class DivergenceCheck implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DivergenceCheck.class);
    private static final long PERIOD_MILLIS = 2_000;

    private final RaftPeers peers;
    private final FatalHandler fatalHandler;
    private final Scheduler timer = new Scheduler("raft-divergence");

    public DivergenceCheck(RaftPeers peers, FatalHandler fatalHandler) {
        this.peers = peers;
        this.fatalHandler = fatalHandler;
    }

    /** Compares a shard from now on, until it is closed or has stopped the node. */
    public void watch(int shard, RaftServer.Division division, ShardDirectories directories) {
        timer.every(PERIOD_MILLIS, new WatchedShard(shard, division, directories)::check);
    }

    /** One shard. Confined to the timer's thread. */
    private final class WatchedShard {
        private final ThreadOwner owner = new ThreadOwner();
        private final int shard;
        private final RaftServer.Division division;
        private final ShardDirectories directories;
        /** What was applied at the last check. */
        private TermIndex lastSeen = TermIndex.INITIAL_VALUE;
        /** The term whose leader has confirmed {@link #lastSeen}. */
        private long agreedTerm = -1;

        WatchedShard(int shard, RaftServer.Division division, ShardDirectories directories) {
            this.shard = shard;
            this.division = division;
            this.directories = directories;
        }

        void check() {
            assert owner.isCurrent();
            try {
                DivisionInfo info = division.getInfo();
                long term = info.getCurrentTerm();
                RaftPeerId leader = info.getLeaderId();
                TermIndex applied = division.getStateMachine().getLastAppliedTermIndex();
                if (!applied.equals(lastSeen)) {
                    lastSeen = applied;
                    agreedTerm = -1;
                } else if (info.isFollower() && leader != null && applied.getIndex() >= 0 && term != agreedTerm) {
                    compare(leader.toString(), applied, term);
                }
            } catch (IOException | RuntimeException e) {
                LOG.debug("the applied entries of shard {} cannot be compared with the leader's", shard, e);
            }
        }

        private void compare(String leaderId, TermIndex applied, long term) throws IOException {
            Agreement match = peers.peer(leaderId).compare(directories.group(), applied, term);
            if (match == Agreement.AGREES) {
                agreedTerm = term;
            } else if (match == Agreement.CONTRADICTS) {
                timer.shutdown();
                directories.markDiverged();
                fatalHandler.fatal(
                        "this node has applied entry " + applied.getIndex() + " of term " + applied.getTerm()
                                + " of shard " + shard + ", and node " + leaderId
                                + ", which leads, does not have it: some nodes"
                                + " were put back to an earlier state. Started again, this node sets its own log and store"
                                + " aside and copies the leader's",
                        new IllegalStateException("committed entries contradict the leader's"));
            }
        }
    }

    @Override
    public void close() {
        timer.close();
    }
}
