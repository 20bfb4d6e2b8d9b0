package io.muster.cluster.simulation;

import io.muster.cluster.simulation.checks.SteeringChecks;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.cluster.simulation.node.ShardProcess;
import io.muster.core.collection.Partitions;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.OperatorCommand.ControlSeek;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupMember;
import io.muster.core.value.GroupType;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import io.muster.core.value.member.MemberSelector;
import io.muster.core.value.steering.ConstraintRequest;
import io.muster.core.value.steering.PartitionScope;
import io.muster.core.value.steering.Pool;
import io.muster.core.value.steering.PoolChange;
import io.muster.core.value.steering.Seek;
import io.muster.core.value.steering.SeekGuard;
import io.muster.core.value.steering.SeekPosition;
import io.muster.core.value.steering.SeekRequest;
import io.muster.runtime.log.GroupBatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** An operator who pauses, drains, seeks, sets a pool, moves load and finds stalls in one group at random. The leader often dies in the middle of a seek. */
final class SimulatedSteering {
    private static final String NAME = "ops";
    private static final String POOL = "canary";

    private final SimulatedCluster cluster;
    private final VirtualTime time;
    private final SteeringChecks checks;
    private final String groupId;
    private final List<String> topics;
    private final List<String> members;
    private int seeks;

    SimulatedSteering(
            SimulatedCluster cluster,
            SteeringChecks checks,
            String groupId,
            List<String> topics,
            List<String> members) {
        this.cluster = cluster;
        this.time = cluster.time();
        this.checks = checks;
        this.groupId = groupId;
        this.topics = topics;
        this.members = members;
        cluster.checks().groups().observe(this::maybeKillLeader);
        cluster.checks().groups().observe(this::countPlans);
        time.after(4_000 + time.pick(5_000), this::act);
        time.after(4_000 + time.pick(5_000), this::balance);
        time.after(time.pick(20_000), this::changePool);
        time.after(4_000 + time.pick(5_000), this::findStall);
    }

    /** Ends all pauses and drains. */
    void letGo() {
        cluster.leader().map(ShardProcess::node).ifPresent(leader -> {
            leader.submit(new OperatorCommand.Resume(groupId, PartitionScope.ALL, NAME));
            leader.submit(new OperatorCommand.Undrain(groupId, new MemberSelector("", ""), NAME));
        });
    }

    void deletePool() {
        cluster.submit(new OperatorCommand.DeletePool(groupId, POOL, NAME));
    }

    private void act() {
        if (time.isCalm()) {
            return;
        }
        OperatorCommand command = someCommand();
        time.trace("the operator asks for %s", command);
        cluster.submit(command);
        if (command instanceof OperatorCommand.StartSeek && time.chance(20)) {
            time.after(time.pick(1_000), () -> cluster.submit(command));
        }
        time.after(500 + time.pick(7_000), this::act);
    }

    /** A member's rack is its name. The pool is strict only while there are faults, so that all partitions are read in the end. */
    private void changePool() {
        PoolChange change = new PoolChange(
                POOL,
                Optional.empty(),
                Optional.empty(),
                Optional.of(members.get(time.pick(members.size()))),
                Optional.empty(),
                Optional.of(Pool.WHOLE / 4 * time.pick(5)),
                Optional.empty(),
                Optional.of(!time.isCalm() && time.chance(30)),
                Optional.empty());
        boolean isStrict = cluster.leader()
                .map(leader -> leader.group(groupId)
                        .pools()
                        .find(POOL)
                        .filter(Pool::strict)
                        .isPresent())
                .orElse(true);
        if (!time.isCalm() || isStrict) {
            cluster.submit(
                    time.chance(15)
                            ? new OperatorCommand.DeletePool(groupId, POOL, NAME)
                            : new OperatorCommand.SetPool(groupId, change, NAME, new TreeMap<>()));
            time.after(3_000 + time.pick(15_000), this::changePool);
        }
    }

    /** Stands in for the sampler. The plan may be late, and may name a partition that its member does not have. */
    private void balance() {
        if (time.isCalm()) {
            return;
        }
        cluster.leader()
                .map(leader -> leader.group(groupId))
                .filter(group -> group.is(GroupType.CONSUMER) && !group.typed().isEmpty())
                .ifPresent(group -> {
                    Optional<String> enabled = Optional.of(String.valueOf(time.chance(90)));
                    cluster.submit(new GroupCommand.AlterConfigs(
                            groupId, new TreeMap<>(Map.of(GroupConfigs.CONSUMER_LOAD_BALANCING, enabled)), false));
                    OperatorCommand plan = new OperatorCommand.BalanceLoad(
                            groupId, group.typed().groupEpoch(), somePlan(group), NAME);
                    time.after(time.pick(300), () -> cluster.submit(plan));
                });
        time.after(1_000 + time.pick(9_000), this::balance);
    }

    /** Stands in for the sampler too, with a partition that has not stalled at all. */
    private void findStall() {
        if (time.isCalm()) {
            return;
        }
        cluster.leader().map(leader -> leader.group(groupId)).ifPresent(group -> {
            cluster.submit(new GroupCommand.AlterConfigs(
                    groupId,
                    new TreeMap<>(Map.of(GroupConfigs.CONSUMER_STUCK_ACTION, Optional.of("reassign"))),
                    false));
            UnitId partition = new UnitId(topics.get(0), time.pick(2));
            cluster.submit(
                    time.chance(5)
                            ? new OperatorCommand.EndRepair(groupId, partition, 1)
                            : new OperatorCommand.RepairStall(
                                    groupId,
                                    group.typed().groupEpoch(),
                                    partition,
                                    0,
                                    0,
                                    "",
                                    Set.of(),
                                    Partitions.none()));
        });
        time.after(500 + time.pick(2_000), this::findStall);
    }

    private LoadPlan somePlan(Group group) {
        List<String> ids =
                group.typed().members().all().stream().map(GroupMember::id).toList();
        String topic = someTopic();
        String from = ids.get(time.pick(ids.size()));
        return new LoadPlan(
                new LoadWeights(
                        new TreeMap<>(Map.of(topic, List.of(time.pick(500), time.pick(500), time.pick(500)))),
                        new TreeMap<>(Map.of(from, 1 + time.pick(200)))),
                IntStream.range(0, time.pick(4))
                        .mapToObj(
                                number -> new LoadMove(new UnitId(topic, number), from, ids.get(time.pick(ids.size()))))
                        .toList());
    }

    private OperatorCommand someCommand() {
        ConstraintRequest terms = new ConstraintRequest(NAME, time.chance(70) ? 1 + time.pick(15_000) : 0, "");
        MemberSelector member = new MemberSelector(members.get(time.pick(members.size())), "");
        return switch (time.pick(12)) {
            case 0 -> new OperatorCommand.Pause(groupId, someScope(), terms);
            case 1 -> new OperatorCommand.Resume(groupId, someScope(), NAME);
            case 2 -> new OperatorCommand.Drain(groupId, member, terms);
            case 3 -> new OperatorCommand.Undrain(groupId, member, NAME);
            case 4 -> new ControlSeek(groupId, seekId(), ControlSeek.Action.CANCEL, NAME);
            case 5 -> new ControlSeek(groupId, seekId(), ControlSeek.Action.FORCE, NAME);
            default -> someSeek();
        };
    }

    private OperatorCommand someSeek() {
        seeks++;
        SeekPosition position = switch (time.pick(8)) {
            case 0 -> new SeekPosition(SeekPosition.Kind.EARLIEST, 0);
            case 1 -> new SeekPosition(SeekPosition.Kind.LATEST, 0);
            case 2 -> new SeekPosition(SeekPosition.Kind.OFFSET, time.pick(500));
            case 3 -> new SeekPosition(SeekPosition.Kind.TIME, time.pick(500));
            default -> new SeekPosition(SeekPosition.Kind.SHIFT, time.pick(41) - 20L);
        };
        return new OperatorCommand.StartSeek(
                groupId,
                new SeekRequest(
                        groupId + "-" + seeks,
                        somePartitions(),
                        position,
                        time.chance(30),
                        NAME,
                        "",
                        SeekGuard.NONE,
                        0));
    }

    private String seekId() {
        return cluster.leader()
                .flatMap(leader -> leader.group(groupId).seek())
                .map(seek -> seek.request().id())
                .orElse("none");
    }

    private PartitionScope someScope() {
        return switch (time.pick(4)) {
            case 0 -> PartitionScope.ALL;
            case 1 -> new PartitionScope(false, new TreeSet<>(Set.of(someTopic())), Partitions.none());
            default -> PartitionScope.of(somePartitions());
        };
    }

    private Partitions<String> somePartitions() {
        return Partitions.of(someTopic(), time.pick(3), time.pick(3));
    }

    private String someTopic() {
        return topics.get(time.pick(topics.size()));
    }

    private void countPlans(GroupBatch batch, Group group) {
        if (group.id().equals(groupId)
                && batch.records().stream()
                        .anyMatch(record -> record instanceof CommonRecord.LoadPlanSet set
                                && !set.plan().moves().isEmpty())) {
            checks.count(SteeringChecks.Reached.PLANS_WITH_MOVES);
        }
    }

    private void maybeKillLeader(GroupBatch batch, Group group) {
        boolean entersStage = batch.records().stream().anyMatch(CommonRecord.SeekSet.class::isInstance);
        if (group.id().equals(groupId) && entersStage && group.isSeeking() && time.chance(6)) {
            time.after(time.pick(40), () -> cluster.leader().ifPresent(this::kill));
        }
    }

    private void kill(ShardProcess leader) {
        if (leader.group(groupId)
                .seek()
                .filter(seek -> seek.stage() == Seek.Stage.COMMITTING)
                .isPresent()) {
            checks.count(SteeringChecks.Reached.LEADERS_KILLED_WHILE_A_SEEK_COMMITS);
        }
        cluster.crash(leader.node());
    }
}
