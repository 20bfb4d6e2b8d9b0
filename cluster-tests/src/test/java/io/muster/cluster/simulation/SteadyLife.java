package io.muster.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.simulation.clients.TimedConsumer;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.cluster.simulation.node.SimulatedNode;
import io.muster.core.message.GroupCommand;
import io.muster.raft.apply.DrivenStateMachine;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** The promises of leases and standing admissions, at the default timeouts. Each story begins and ends with one steady member. */
final class SteadyLife {
    private static final String GROUP = "steady";
    private static final int PARTITIONS = 3;
    private static final long SESSION_MILLIS = 45_000;
    private static final long COMMIT_MILLIS = 250;

    /** Some round trips, but less than an election. */
    private static final long PROMPT_MILLIS = 200;

    /** Two heartbeats and a report. */
    private static final long REST_MILLIS = 12_000;

    private final VirtualTime time;
    private final SimulatedCluster cluster;
    private final LeaseFaults frames;
    private TimedConsumer member;
    private int members;

    private SteadyLife(long seed, Path directory, Set<Safeguard> safeguards) {
        time = new VirtualTime(seed);
        time.calmDown();
        Deployment deployment = seed % 2 == 1 ? Deployment.CROWDED : Deployment.DEFAULTS;
        cluster = new SimulatedCluster(time, directory, List.of(GROUP), safeguards, deployment);
        frames = cluster.leaseFaults();
        time.run(3_000);
        member = join();
        rest();
    }

    /** Odd seeds keep the configured heartbeat interval, and even ones shorten it. */
    static void live(long seed, Path root, Set<Safeguard> safeguards, Consumer<SteadyLife> story) {
        Path directory = root.resolve("seed-" + seed);
        try {
            QuietThreads.run(() -> story.accept(new SteadyLife(seed, directory, safeguards)));
        } finally {
            DrivenStateMachine.wipe(directory);
        }
    }

    void rebalance() {
        int fences = cluster.commandChecks().fences();
        rebalanceWithin(member.intervalMillis());
        assertThat(cluster.commandChecks().fences())
                .as("an ordinary rebalance needs no fence")
                .isEqualTo(fences);
    }

    /** The answer to the next report ends the lease instead. */
    void loseRecalls() {
        frames.lose(LeaseFaults.Frame.RECALL);
        outliveSession();
        rebalanceWithin(2L * member.intervalMillis() + 1_000);
    }

    void loseAllLeaseFrames() {
        frames.lose(LeaseFaults.Frame.values());
        outliveSession();
        rest();
    }

    /** Nothing but the new leader's announcement can end the lease in time. */
    void rebalanceUnderNewLeader() {
        frames.lose(LeaseFaults.Frame.values());
        replaceLeader();
        rebalanceWithin(member.intervalMillis());
    }

    void killLeader() {
        assertUnnoticed(this::replaceLeader);
    }

    void loseQuorum(boolean leaderSurvives) {
        int survivor = (leader().id() + (leaderSurvives ? 0 : 1)) % SimulatedCluster.NODES;
        assertUnnoticed(() -> {
            cluster.nodes().stream().filter(node -> node.id() != survivor).forEach(node -> node.kill(true));
            time.run(10_000);
            cluster.nodes().forEach(SimulatedNode::start);
        });
    }

    /** Without grants, the gateway reports the last heartbeat again and again. */
    void expire() {
        frames.lose(LeaseFaults.Frame.GRANT);
        time.run(member.intervalMillis() + PROMPT_MILLIS);
        member.stopHeartbeats();
        time.run(SESSION_MILLIS - member.intervalMillis() - PROMPT_MILLIS);
        assertThat(member.hasLostSession()).as("a session ends early").isFalse();
        await("a dead member expires late", member.intervalMillis() + PROMPT_MILLIS, member::hasLostSession);
        assertFencedAndReplace();
    }

    void removeUnderNewLeader() {
        member.stopHeartbeats();
        cluster.putOffClaimChecks();
        replaceLeader();
        List<GroupCommand.MemberKey> all = cluster.checks().groups().membersOf(GROUP).stream()
                .map(id -> new GroupCommand.MemberKey(id, ""))
                .toList();
        cluster.submit(new GroupCommand.RemoveMembers(GROUP, all, true));
        await("a removal is late", PROMPT_MILLIS, member::hasLostSession);
        assertFencedAndReplace();
    }

    /** The gateway asks once a minute. This story must be the last. */
    void withdrawRead() {
        cluster.broker().denyRead();
        await(
                "a withdrawn permission goes unnoticed",
                60_000 + 2L * member.intervalMillis(),
                () -> member.heartbeatErrors().contains(Errors.GROUP_AUTHORIZATION_FAILED));
    }

    private void outliveSession() {
        time.run(SESSION_MILLIS + REST_MILLIS);
        assertThat(member.hasLostSession()).as("a live member expires").isFalse();
    }

    private void rebalanceWithin(long millis) {
        TimedConsumer second = join();
        await("a rebalance is late", millis, () -> member.partitions() < PARTITIONS);
        rest();
        assertThat(second.commitsSince(0)).as("commits of the second member").isPositive();
        second.leave();
        rest();
        assertThat(member.partitions()).isEqualTo(PARTITIONS);
        assertThat(member.heartbeatErrors()).as("errors in a rebalance").isEmpty();
    }

    private void assertUnnoticed(Runnable fault) {
        long began = time.now();
        fault.run();
        rest();
        rest();
        assertThat(member.heartbeatErrors()).as("errors of a steady member").isEmpty();
        assertThat(member.commitMillisSince(began).max().orElseThrow())
                .as("the slowest commit of a steady member")
                .isLessThan(PROMPT_MILLIS);
    }

    /** The member was alone, so no hand-over has asked for the fence. */
    private void assertFencedAndReplace() {
        long fencedBy = time.now() + PROMPT_MILLIS;
        time.run(2_000);
        assertThat(member.commitsSince(fencedBy))
                .as("commits of a removed member")
                .isZero();
        member.stopCommitting();
        member = join();
        rest();
    }

    private void replaceLeader() {
        SimulatedNode old = leader();
        old.kill(true);
        await("nobody leads", 10_000, () -> cluster.leader().isPresent());
        old.start();
    }

    private SimulatedNode leader() {
        return cluster.leader().orElseThrow().node();
    }

    private TimedConsumer join() {
        TimedConsumer consumer = new TimedConsumer(GROUP, "member-" + ++members, COMMIT_MILLIS, cluster);
        consumer.start();
        return consumer;
    }

    private void rest() {
        frames.lose();
        time.run(REST_MILLIS + time.pick(5_000));
    }

    private void await(String violation, long millis, BooleanSupplier condition) {
        long deadline = time.now() + millis + PROMPT_MILLIS;
        while (!condition.getAsBoolean()) {
            assertThat(time.now()).as(violation).isLessThan(deadline);
            time.run(20);
        }
    }
}
