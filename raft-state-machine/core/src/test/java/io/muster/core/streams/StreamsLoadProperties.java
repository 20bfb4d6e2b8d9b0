package io.muster.core.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.GroupStory;
import io.muster.core.collection.Partitions;
import io.muster.core.load.Layout;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.OperatorCommand;
import io.muster.core.state.GroupConfigs;
import io.muster.core.streams.RestoringApplication.Member;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupState;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.LoadWeights;
import io.muster.core.value.load.UnitId;
import io.muster.core.value.member.MemberSelector;
import io.muster.core.value.steering.ConstraintRequest;
import io.muster.core.value.steering.HypotheticalChange;
import io.muster.core.value.steering.PartitionScope;
import io.muster.testing.ManySeeds;
import io.muster.testing.PropertySeeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** Applications of any kind that are assigned by load. A failing one is replayed from its seed. */
@AddLifecycleHook(PropertySeeds.class)
@ManySeeds
@SuppressWarnings("NullAway.Init")
class StreamsLoadProperties {
    private static final int TRIES = 30;
    private static final String GROUP = GroupStory.GROUP;
    private static final ConstraintRequest REQUEST = new ConstraintRequest("ops", 0, "");

    private Random random;
    private RestoringApplication application;
    private LoadWeights weights;
    private int warmups;
    private boolean reports;

    @Property(tries = TRIES)
    void plannedMoves_areMadeWarmOrGivenUp_andNothingUndoesThem(@ForAll long seed) {
        start(seed);
        for (int round = 0; round < 3; round++) {
            // Given
            application.stalled.add(random.nextInt(2 * RestoringApplication.PARTITIONS));
            Map<String, Partitions<String>> expected = application.active();
            List<LoadMove> moves = randomMoves(layout());

            // When
            balance(moves);
            tick();
            boolean wasFrozen = disturb();
            settle();

            // Then
            Layout layout = layout();
            for (LoadMove move : moves) {
                Partitions<String> task = Partitions.copyOf(
                        Map.of(move.unit().key(), List.of(move.unit().number())));
                if (application.member(move.to()).tasks.active().containsAll(task)) {
                    expected.merge(move.from(), task, Partitions::minus);
                    expected.merge(move.to(), task, Partitions::plus);
                } else if (!wasFrozen) {
                    assertThat(application.stalled)
                            .as("%s", move)
                            .contains(move.unit().number());
                    assertThat(isOffered(layout, move)).as("%s", move).isFalse();
                }
            }
            assertThat(application.coldStarts).isEmpty();
            assertThat(application.active()).isEqualTo(expected);
            application.send(new OperatorCommand.Freeze(GROUP, 600_000, false, ""));
            application.send(new OperatorCommand.Thaw(GROUP));
            configure(GroupConfigs.STREAMS_RACK_AWARE_TAGS, "tag" + round);
            settle();
            assertThat(application.active()).isEqualTo(expected);
        }
    }

    @Property(tries = TRIES)
    void aMoveThatIsNotOffered_isNeverMade(@ForAll long seed) {
        start(seed);
        Map<String, Partitions<String>> before = application.active();
        Layout layout = layout();
        LoadMove move = randomMove(layout, random.nextInt(RestoringApplication.PARTITIONS));

        balance(List.of(move));
        settle();

        assertThat(application.coldStarts).isEmpty();
        assertThat(!application.active().equals(before))
                .isEqualTo(isOffered(layout, move) && !move.from().equals(move.to()));
    }

    @Property(tries = TRIES)
    void aNewInstance_getsItsShare_warmIfThatCanBeSeen(@ForAll long seed) {
        start(seed);
        boolean stalls = random.nextInt(4) == 0;
        if (stalls) {
            application.stalled.addAll(List.of(0, 1, 2, 3, 4, 5));
        }

        String process = application.start(1);
        tick();
        disturb();
        settle();

        assertThat(application.threadsOf(process).get(0).tasks.active().size()).isPositive();
        if (reports && warmups > 0 && !stalls) {
            assertThat(application.coldStarts).isEmpty();
        }
    }

    @Property(tries = TRIES)
    void theTasksOfAnInstanceThatLeaves_startWhereTheirStateIs(@ForAll long seed) {
        start(seed);
        balance(randomMoves(layout()));
        Set<Integer> warm = new HashSet<>();
        for (Member member : application.members.values()) {
            member.state.keySet().stream()
                    .filter(task -> reports && !member.process.equals("p0") && member.isCaughtUp(task))
                    .forEach(warm::add);
        }

        application.stop("p0");
        settle();

        assertThat(application.coldStarts.keySet()).noneMatch(warm::contains);
    }

    @Property(tries = TRIES)
    void aDrain_duringMoves_emptiesItsInstance(@ForAll long seed) {
        start(seed);
        balance(randomMoves(layout()));
        tick();

        application.send(new OperatorCommand.Drain(GROUP, new MemberSelector("p0", ""), REQUEST));
        settle();

        assertThat(application.threadsOf("p0")).allMatch(member -> member.tasks.isEmpty());
        assertThat(layout().members())
                .allMatch(member -> member.takesNew() != member.id().startsWith("p0"));
    }

    @Property(tries = TRIES)
    void targetIf_withAPlan_isTheTargetThatThePlanBrings(@ForAll long seed) {
        start(seed);
        List<LoadMove> moves = randomMoves(layout());

        Map<String, TaskAssignment> preview = application
                .story
                .snapshot()
                .snapshot()
                .targetIf(new HypotheticalChange(
                        List.of(), Set.of(), "sticky", Optional.of(new LoadPlan(weights, moves))));
        balance(moves);
        application.sendHeartbeat("p0-1");

        if (!moves.isEmpty()) {
            assertThat(StreamsGroup.of(application.story.group()).members().all())
                    .allSatisfy(member -> assertThat(member.target()).isEqualTo(preview.get(member.id())));
        }
    }

    @Example
    void aNewThread_withStoresInMemory_warmsUpTheTasksOfAnotherInstance() {
        startWithHeavyState(2);

        Member added = application.addThread("p0");
        settle();

        assertThat(application.coldStarts).isEmpty();
        assertThat(stateful(added)).isPositive();
    }

    @Example
    void aNewThread_ofTheOnlyInstance_startsItsShareCold() {
        startWithHeavyState(1);

        Member added = application.addThread("p0");
        settle();

        assertThat(stateful(added)).isEqualTo(3);
    }

    @Example
    void aNewInstance_whoseCopiesStall_getsItsWholeShare() {
        startWithHeavyState(1);
        application.stalled.addAll(List.of(0, 1, 2, 3, 4, 5));

        application.start(1);
        tick();
        application.story.newLeader();
        settle();

        assertThat(stateful(application.member("p1-1"))).isEqualTo(3);
    }

    @Example
    void aNewInstance_withOneStalledCopy_startsOnlyThatTaskCold() {
        startWithHeavyState(1);
        application.start(1);
        tick();
        application.member("p1-1").tasks.warmup().forEach((id, task) -> application.stalled.add(task));
        application.member("p1-1").state.clear();

        settle();

        assertThat(stateful(application.member("p1-1"))).isEqualTo(3);
        assertThat(application.coldStarts.keySet()).hasSize(1).isEqualTo(application.stalled);
    }

    @Example
    void idleThreads_whoseCopiesStall_stopTryingToRelieveSlowOnes() {
        StreamsStoryScript script = twoInstancesWithState(2);
        GroupStory story = script.story();
        TreeMap<String, Integer> slow = new TreeMap<>();
        story.snapshot().snapshot().layout().members().forEach(member -> slow.put(member.stableId(), 30));
        LoadWeights even = new LoadWeights(new TreeMap<>(Map.of("0", List.of(100, 100))), slow);
        story.decide(List.of(new OperatorCommand.BalanceLoad(
                GROUP, story.group().typed().groupEpoch(), new LoadPlan(even, List.of()), "")));
        script.play("> join m3 T p3 offsets=none & join m4 T p4 offsets=none");
        assertThat(story.group().loadPlan().moves()).extracting(LoadMove::from).contains("m1", "m2");

        script.play("> time 30000\n> beat m1 & beat m2 & beat m3 owns=none & beat m4 owns=none\n".repeat(20));

        assertThat(story.group().loadPlan().moves()).isEmpty();
        assertThat(StreamsGroup.of(story.group()).members().all())
                .extracting(member -> member.target().all().size())
                .containsExactly(1, 1, 0, 0);
    }

    @Example
    void aTargetByWeight_goesToTheBackground_atASmallerSize() {
        StreamsStoryScript script = new StreamsStoryScript();
        script.play("""
                topology T 0 0(foo)
                > topics foo=3000
                > config streams.initial.rebalance.delay.ms=0
                > config streams.assignment.interval.ms=0
                > config streams.load.balancing.enable=true
                > join m1 T p1
                """);
        assertThat(script.story().memory().largeTarget().computingEpoch()).isZero();

        script.play("> plan-tasks 200,50\n> join m2 T p2");

        assertThat(script.story().memory().largeTarget().computingEpoch()).isPositive();
    }

    @Property
    void turningItOff_duringAWarmUp_dropsTheCopy_andMovesNothing(@ForAll boolean byDefault) {
        startWithHeavyState(2);
        List<LoadMove> moves = new ArrayList<>();
        application.member("p0-1").tasks.active().forEach((id, task) -> {
            if (id.equals("0")) {
                moves.add(new LoadMove(new UnitId(id, task), "p0-1", "p1-1"));
            }
        });
        balance(moves.subList(0, 2));
        settle();
        Map<String, Partitions<String>> before = application.active();
        application.stalled.add(moves.get(2).unit().number());
        balance(moves.subList(2, 3));
        tick();
        assertThat(application.member("p1-1").tasks.warmup().size()).isOne();

        if (byDefault) {
            application.story.loadBalancing(new CoordinatorConfig.LoadBalancing(false, true, true));
            application.send(new GroupCommand.AlterConfigs(
                    GROUP, new TreeMap<>(Map.of(GroupConfigs.STREAMS_LOAD_BALANCING, Optional.empty())), false));
            application.story.loadBalancing(new CoordinatorConfig.LoadBalancing(false, false, true));
            application.story.newLeader();
        } else {
            configure(GroupConfigs.STREAMS_LOAD_BALANCING, "false");
        }
        settle();

        assertThat(application.active()).isEqualTo(before);
        assertThat(application.member("p1-1").tasks.warmup().size()).isZero();
    }

    @Example
    void turningItOff_whileANewInstanceWarmsUp_leavesItsShareToTheAssignor() {
        StreamsStoryScript script = twoInstancesWithState(6);
        script.play("> plan-tasks 200,50\n> join m3 T p3 offsets=none");

        script.play("> config streams.load.balancing.enable=false");
        script.play("> time 30000\n> beat m1 & beat m2 & beat m3\n".repeat(2));

        assertThat(StreamsGroup.of(script.story().group())
                        .members()
                        .get("m3")
                        .target()
                        .active()
                        .size())
                .isEqualTo(2);
    }

    @Example
    void layout_namesThreadsByProcess_andLeavesARestoringTaskUnread() {
        StreamsStoryScript script = new StreamsStoryScript();

        script.play("""
                topology T 0 0(foo +log)
                > topics foo=2 log=2
                > config streams.initial.rebalance.delay.ms=0
                > config streams.num.warmup.replicas=0
                > join m1 T p1 client=app-StreamThread-2-consumer offsets=none
                """);
        assertThat(script.story().snapshot().snapshot().layout().obstacle()).contains("warmup.replicas is 0");
        script.play("> beat m1 client=app-StreamThread-2-consumer offsets=0:0:5,0:1:89000 ends=0:0:90000,0:1:90000");

        Layout layout = script.story().snapshot().snapshot().layout();
        assertThat(layout.members()).containsExactly(new Layout.Member("m1", "p1-2", true));
        assertThat(layout.units()).extracting(Layout.Unit::isRead).containsExactly(false, true);
    }

    /** Leaves an application at rest, with stored weights. */
    private void start(long seed) {
        random = new Random(seed);
        reports = random.nextInt(6) > 0;
        warmups = random.nextInt(4);
        application = new RestoringApplication(random, random.nextBoolean(), reports);
        configure(GroupConfigs.STREAMS_LOAD_BALANCING, "true");
        configure(GroupConfigs.STREAMS_ASSIGNOR_NAME, random.nextBoolean() ? "sticky" : "highly_available");
        configure(GroupConfigs.STREAMS_NUM_WARMUP_REPLICAS, String.valueOf(warmups));
        configure(GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS, String.valueOf(random.nextInt(2)));
        configure(GroupConfigs.STREAMS_TASK_OFFSET_INTERVAL, "15000");
        for (int process = 2 + random.nextInt(2); process > 0; process--) {
            application.start(1 + random.nextInt(2));
        }
        settle();
        application.cleanUp();
        TreeMap<String, List<Integer>> byKey = new TreeMap<>();
        for (String subtopology : List.of("0", "1")) {
            byKey.put(
                    subtopology,
                    random.ints(RestoringApplication.PARTITIONS, 70, 130)
                            .boxed()
                            .toList());
        }
        weights = new LoadWeights(byKey, new TreeMap<>());
        balance(List.of());
        application.coldStarts.clear();
    }

    /** Instances of one thread, with stores in memory and one warm-up at a time. The tasks without state weigh next to nothing. */
    private void startWithHeavyState(int instances) {
        random = new Random(0);
        warmups = 1;
        application = new RestoringApplication(random, false, true);
        configure(GroupConfigs.STREAMS_LOAD_BALANCING, "true");
        configure(GroupConfigs.STREAMS_ASSIGNOR_NAME, "sticky");
        configure(GroupConfigs.STREAMS_NUM_WARMUP_REPLICAS, "1");
        configure(GroupConfigs.STREAMS_TASK_OFFSET_INTERVAL, "15000");
        for (int process = 0; process < instances; process++) {
            application.start(1);
        }
        settle();
        weights = new LoadWeights(
                new TreeMap<>(Map.of("0", Collections.nCopies(6, 200), "1", Collections.nCopies(6, 0))),
                new TreeMap<>());
        balance(List.of());
        application.coldStarts.clear();
    }

    private static StreamsStoryScript twoInstancesWithState(int tasks) {
        StreamsStoryScript script = new StreamsStoryScript();
        script.play("> topics foo=" + tasks + " log=" + tasks);
        script.play("""
                topology T 0 0(foo +log)
                > config streams.initial.rebalance.delay.ms=0
                > config streams.assignment.interval.ms=0
                > config streams.task.offset.interval.ms=15000
                > config streams.num.warmup.replicas=1
                > config streams.load.balancing.enable=true
                > join m1 T p1 offsets=none & join m2 T p2 offsets=none
                """);
        return script;
    }

    private static int stateful(Member member) {
        return member.tasks.active().filter((id, task) -> id.equals("0")).size();
    }

    private void configure(String name, String value) {
        application.send(new GroupCommand.AlterConfigs(GROUP, new TreeMap<>(Map.of(name, Optional.of(value))), false));
    }

    private void balance(List<LoadMove> moves) {
        application.send(new OperatorCommand.BalanceLoad(
                GROUP, application.story.group().typed().groupEpoch(), new LoadPlan(weights, moves), "a test"));
    }

    private Layout layout() {
        return application.story.snapshot().snapshot().layout();
    }

    /** They leave each member a task, because one without any takes a share. */
    private List<LoadMove> randomMoves(Layout layout) {
        assertThat(layout.obstacle()).isEmpty();
        assertThat(layout.units()).hasSize(12).allMatch(Layout.Unit::isRead);
        Map<String, Integer> counts = new HashMap<>();
        application.active().forEach((id, tasks) -> counts.put(id, tasks.size()));
        List<LoadMove> moves = new ArrayList<>();
        for (int unit = 0; unit < layout.units().size(); unit++) {
            LoadMove move = randomMove(layout, unit);
            if (random.nextBoolean()
                    && !move.from().equals(move.to())
                    && isOffered(layout, move)
                    && counts.merge(move.from(), -1, Integer::sum) > 0) {
                moves.add(move);
            }
        }
        return moves;
    }

    private LoadMove randomMove(Layout layout, int unit) {
        return new LoadMove(
                layout.units().get(unit).id(),
                layout.members().get(layout.units().get(unit).owner()).id(),
                layout.members().get(random.nextInt(layout.members().size())).id());
    }

    private static boolean isOffered(Layout layout, LoadMove move) {
        return layout.fit()
                .allows(
                        layout.units().stream().map(Layout.Unit::id).toList().indexOf(move.unit()),
                        layout.members().stream()
                                .map(Layout.Member::id)
                                .toList()
                                .indexOf(move.to()));
    }

    /** A new leader, a freeze or a pause. Returns whether it was a freeze, which may cancel moves. */
    private boolean disturb() {
        PartitionScope first = new PartitionScope(false, new TreeSet<>(), Partitions.copyOf(Map.of("foo", List.of(0))));
        int kind = random.nextInt(3);
        switch (kind) {
            case 0 -> application.story.newLeader();
            case 1 -> {
                application.send(new OperatorCommand.Freeze(GROUP, 600_000, false, ""));
                tick();
                application.send(new OperatorCommand.Thaw(GROUP));
            }
            default -> {
                application.send(new OperatorCommand.Pause(GROUP, first, REQUEST));
                assertThat(layout().units())
                        .filteredOn(unit -> unit.partitions().equals(List.of(new UnitId("foo", 0))))
                        .singleElement()
                        .matches(unit -> !unit.isRead());
                tick();
                application.send(new OperatorCommand.Resume(GROUP, first, "ops"));
            }
        }
        return kind == 1;
    }

    /** Ends once the group has been at rest for longer than it waits for a copy. */
    private void settle() {
        int quiet = 0;
        for (int ticks = 0; quiet < 6; ticks++) {
            assertThat(ticks).as("ticks until the moves end").isLessThan(100);
            int epoch = application.story.group().typed().groupEpoch();
            tick();
            StreamsGroup group = StreamsGroup.of(application.story.group());
            boolean isAtRest = group.state() == GroupState.STABLE
                    && group.groupEpoch() == epoch
                    && layout().obstacle().isEmpty();
            quiet = isAtRest ? quiet + 1 : 0;
        }
        assertThat(application.story.group().loadPlan().moves()).isEmpty();
        assertThat(application.active().values().stream()
                        .mapToInt(Partitions::size)
                        .sum())
                .isEqualTo(12);
    }

    private void tick() {
        application.tick();
        Map<String, Partitions<String>> byProcess = new HashMap<>();
        int warming = 0;
        for (StreamsMember member :
                StreamsGroup.of(application.story.group()).members().all()) {
            Partitions<String> others = byProcess.getOrDefault(member.profile().processId(), Partitions.none());
            assertThat(others.intersect(member.target().all()).isEmpty()).isTrue();
            byProcess.put(
                    member.profile().processId(), others.plus(member.target().all()));
            warming += member.target().warmup().size();
        }
        if (!application.story.group().constraints().hasDrains()) {
            assertThat(warming).isLessThanOrEqualTo(warmups);
        }
    }
}
