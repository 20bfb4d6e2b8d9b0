package io.muster.cluster.simulation.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.cluster.simulation.node.RaftPeer;
import io.muster.cluster.simulation.node.ShardProcess;
import io.muster.core.message.Response;
import io.muster.core.message.Response.ConsumerHeartbeatResponse;
import io.muster.core.message.Response.StreamsHeartbeatResponse;
import io.muster.raft.election.DrivenSuccession.View;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks who becomes a candidate and a leader, and for how long a deposed leader still serves. */
public final class ElectionChecks {
    /** The lease, and one round of heartbeats that confirms a leadership. */
    private static final long DEPOSED_MILLIS = RaftPeer.LEASE_MILLIS + 60;

    private final VirtualTime time;

    /** By term: its leader. */
    private final Map<Long, Integer> leaders = new HashMap<>();

    /** By term: the nodes that stood without a timeout. */
    private final Map<Long, Set<Integer>> forcedCandidates = new HashMap<>();

    private final Set<Long> termsForcedOnLiveLeaders = new HashSet<>();
    private long newestTerm;
    private long newestSince;
    private int forcedWins;
    private int liveLeadersReplaced;
    private int splitVotes;
    private int staleLeases;
    private int staleAdmissions;

    ElectionChecks(VirtualTime time) {
        this.time = time;
    }

    Map<String, Integer> seen() {
        return Map.of(
                "leaderships", leaders.size(),
                "forced candidates that won", forcedWins,
                "forced candidates that replaced a live leader", liveLeadersReplaced,
                "terms with two forced candidates", splitVotes,
                "answers on the lease of a deposed leader", staleLeases,
                "commits admitted by a deposed leader", staleAdmissions);
    }

    /** A follower skips the election timeout because of these views. */
    public void forced(View own, List<View> views, boolean leaderAlive) {
        assertThat(views)
                .as("the witnesses of the forced candidate %s", own)
                .hasSize(SimulatedCluster.NODES - 1)
                .allMatch(view -> view.leaderDead() && view.term() == own.term(), "finds the same leader dead")
                .allMatch(
                        view -> view.lastTerm() < own.lastTerm() || view.lastIndex() <= own.lastIndex(),
                        "would vote for it");
        long term = own.term() + 1;
        Set<Integer> candidates = forcedCandidates.computeIfAbsent(term, key -> new HashSet<>());
        candidates.add(own.node());
        splitVotes += candidates.size() > 1 ? 1 : 0;
        if (leaderAlive) {
            termsForcedOnLiveLeaders.add(term);
        }
    }

    public void newLeader(int node, int leaderId, long term) {
        Integer other = leaders.putIfAbsent(term, leaderId);
        if (other != null && other != leaderId) {
            throw new AssertionError("two leaders in term " + term + ": " + other + " and " + leaderId);
        }
        if (node == leaderId && term > newestTerm) {
            newestTerm = term;
            newestSince = time.now();
            if (forcedCandidates.getOrDefault(term, Set.of()).contains(node)) {
                forcedWins++;
                liveLeadersReplaced += termsForcedOnLiveLeaders.contains(term) ? 1 : 0;
            }
        }
    }

    /** Raft has told a process that it leads in this term. */
    void confirmed(ShardProcess process, long term) {
        if (term < newestTerm) {
            staleLeases++;
            if (time.now() - newestSince > DEPOSED_MILLIS) {
                throw new AssertionError(process.node() + " believes in its lease of term " + term
                        + " too long after term " + newestTerm);
            }
        }
    }

    /** A deposed leader must not serve a request that was sent after its lease had ended. */
    void answered(ShardProcess process, long sentAtMillis, Response response) {
        boolean admitted = response instanceof Response.CommitAdmitted;
        boolean served = admitted
                || response instanceof ConsumerHeartbeatResponse
                || response instanceof StreamsHeartbeatResponse;
        if (served && process.raft().term() < newestTerm) {
            staleAdmissions += admitted ? 1 : 0;
            if (sentAtMillis - newestSince > DEPOSED_MILLIS) {
                time.fail(new AssertionError("%s serves %d ms after it was deposed: %s"
                        .formatted(process.node(), sentAtMillis - newestSince, response)));
            }
        }
    }
}
