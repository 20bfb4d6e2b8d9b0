package io.muster.cluster.simulation.node;

import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.machine.Network;
import io.muster.raft.election.DrivenSuccession;
import io.muster.raft.election.DrivenSuccession.View;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Takes the steps of {@code FastFailover} for one process, in virtual time (ADR 14). The product chooses the candidate. */
final class SimulatedFailover {
    private static final int RECHECK_MILLIS = 10;
    private static final int ANSWER_MILLIS = 50;
    private static final int MAX_ROUNDS = 10;

    private final ShardProcess process;
    private final SimulatedCluster cluster;
    private final RaftPeer raft;

    SimulatedFailover(ShardProcess process, SimulatedCluster cluster) {
        this.process = process;
        this.cluster = cluster;
        this.raft = process.raft();
    }

    /** The connections from this node are reset. */
    void connectionsReset(int from) {
        process.after(1 + cluster.time().pick(2), () -> {
            if (raft.leaderId() == from) {
                raft.streamDropped();
                investigate(raft.term(), 1);
            }
        });
    }

    private void investigate(long term, int round) {
        if (!raft.suspectsLeader(term) || round > MAX_ROUNDS) {
            return;
        }
        View own = view(0);
        AtomicBoolean decided = new AtomicBoolean();
        Consumer<List<View>> decide = views -> {
            if (decided.compareAndSet(false, true)) {
                standIfChosen(own, views);
                process.after((long) RECHECK_MILLIS * round, () -> investigate(term, round + 1));
            }
        };
        askOtherFollower(other -> decide.accept(List.of(own, other)));
        process.after(ANSWER_MILLIS, () -> decide.accept(List.of(own)));
    }

    private void askOtherFollower(Consumer<View> onView) {
        for (SimulatedNode node : cluster.nodes()) {
            if (node.id() != raft.id() && node.id() != raft.leaderId()) {
                process.sendToProcess(node.id(), other -> {
                    // An answer may miss an entry that is still being appended. Then both followers may stand.
                    View answer = other.failover().view(cluster.time().chance(50) ? 1 : 0);
                    cluster.network().send(node.id(), raft.id(), () -> process.after(0, () -> onView.accept(answer)));
                });
            }
        }
    }

    private void standIfChosen(View own, List<View> views) {
        long term = own.term();
        boolean chosen = own.leaderDead() && DrivenSuccession.isChosen(raft.id(), term, views);
        // Ratis requires an entry of the current term.
        if (chosen && raft.suspectsLeader(term) && own.lastTerm() == term) {
            process.trace("%s stands at once on %s", process.node(), views);
            boolean leaderAlive = cluster.node(raft.leaderId())
                    .process()
                    .filter(old -> old.raft().isLeader())
                    .isPresent();
            cluster.checks().elections().forced(own, views, leaderAlive);
            raft.stand();
        }
    }

    private View view(int entriesMissed) {
        boolean dead = raft.suspectsLeader(raft.term()) && refusesConnections(cluster.node(raft.leaderId()));
        return new View(
                raft.id(),
                raft.term(),
                dead,
                raft.disk().lastTerm(),
                raft.disk().lastIndex() - entriesMissed);
    }

    private boolean refusesConnections(SimulatedNode leader) {
        Network network = cluster.network();
        return network.isRefused(raft.id(), leader.id()) || !(leader.isUp() || network.isCut(raft.id(), leader.id()));
    }
}
