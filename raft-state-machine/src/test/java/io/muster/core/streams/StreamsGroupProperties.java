package io.muster.core.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.ConstraintChecks;
import io.muster.core.GroupStory;
import io.muster.core.PoolChecks;
import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.state.Group;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.streams.state.TaskInputs;
import io.muster.core.value.GroupState;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.topology.Topology;
import io.muster.testing.ManySeeds;
import io.muster.testing.PropertySeeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** Random lives of a group whose members keep to the protocol; a failing one is replayed from its seed. */
@AddLifecycleHook(PropertySeeds.class)
@ManySeeds
@Tag("virtual")
class StreamsGroupProperties {
    @Property(tries = 125)
    @Tag("full")
    void manyMoreLives_doTheSame(@ForAll long seed) {
        anyLife_neverGivesATaskTwice_andEndsSettled(~seed);
    }

    @Property(tries = 25)
    void anyLife_neverGivesATaskTwice_andEndsSettled(@ForAll long seed) {
        RandomStreamsLife life = new RandomStreamsLife(new Random(seed));
        PartitionTenures tenures = new PartitionTenures();
        int groupEpoch = 0;
        for (int step = 0; step < 60; step++) {
            life.step();

            StreamsGroup group = StreamsGroup.of(life.story().group());
            assertThat(group.groupEpoch()).isGreaterThanOrEqualTo(groupEpoch);
            assertThat(group.assignmentEpoch()).isLessThanOrEqualTo(group.groupEpoch());
            groupEpoch = group.groupEpoch();
            checkOwners(group);
            tenures.check(group);
        }
        life.settle();
        checkSettled(life);
    }

    @Property(tries = 20)
    void anyLife_withPausesAndDrains_followsThem_andEndsSettledWithoutThem(@ForAll long seed) {
        RandomStreamsLife life = new RandomStreamsLife(new Random(seed));
        for (int step = 0; step < 60; step++) {
            life.step();
            checkPauses(life.story().group());
            if (step % 3 == 0) {
                life.steer();
                checkPauses(life.story().group());
            }
            checkOwners(StreamsGroup.of(life.story().group()));
        }
        life.settle();
        ConstraintChecks.membersHaveFollowed(life.story());
        life.endConstraints();
        life.settle();
        checkSettled(life);
    }

    @Property(tries = 30)
    void anyLife_withPools_givesEachSideItsShare_andEndsSettledWithoutThem(@ForAll long seed) {
        RandomStreamsLife life = new RandomStreamsLife(new Random(seed));

        for (int step = 0; step < 60; step++) {
            life.step();
            if (step % 5 == 0) {
                life.changePools();
            } else if (step % 7 == 0) {
                life.steer();
            }

            checkPauses(life.story().group());
            checkOwners(StreamsGroup.of(life.story().group()));
            PoolChecks.always(life.story().group());
        }
        life.endConstraints();
        life.settle();

        Group group = life.story().group();
        if (!group.typed().isEmpty()) {
            PoolChecks.atRest(group, new TaskInputs(group).sourceTopics(), (member, topic) -> true);
        }
        life.deletePools();
        life.settle();
        checkSettled(life);
    }

    static void checkPauses(Group group) {
        StreamsGroup streams = StreamsGroup.of(group);
        ConstraintChecks.targetsFollowPauses(
                group,
                (memberId, subtopologyId) -> streams.topologyOf(
                                streams.members().get(memberId))
                        .find(subtopologyId)
                        .map(Topology.Subtopology::allSources)
                        .orElse(List.of()));
    }

    private static void checkOwners(StreamsGroup group) {
        List<String> active = new ArrayList<>();
        List<String> places = new ArrayList<>();
        List<String> read = new ArrayList<>();
        for (StreamsMember member : group.members().all()) {
            TaskAssignment held = member.held();
            held.active().forEach((id, task) -> {
                active.add(id + ":" + task);
                group.topologyOf(member)
                        .find(id)
                        .ifPresent(
                                subtopology -> subtopology.allSources().forEach(topic -> read.add(topic + ":" + task)));
            });
            Set<String> copies = new HashSet<>();
            for (var role : List.of(held.active(), held.standby())) {
                role.forEach((id, task) -> copies.add(member.profile().processId() + "/" + id + ":" + task));
            }
            places.addAll(copies);
        }
        assertThat(active).doesNotHaveDuplicates();
        assertThat(read).doesNotHaveDuplicates();
        assertThat(places).doesNotHaveDuplicates();
    }

    private static void checkSettled(RandomStreamsLife life) {
        StreamsGroup group = StreamsGroup.of(life.story().group());
        if (group.isEmpty()) {
            return;
        }
        assertThat(group.state())
                .as(() -> group.status() + " " + group.members().all())
                .isEqualTo(GroupState.STABLE);
        Set<String> active = new HashSet<>();
        group.members()
                .all()
                .forEach(member ->
                        member.current().assigned().active().forEach((id, task) -> active.add(id + ":" + task)));
        assertThat(active).hasSize(2 * RandomStreamsLife.PARTITIONS);
        List<GroupStory.Scene> quiet = life.beatAll();
        assertThat(quiet)
                .allSatisfy(scene -> assertThat(scene.decision().records())
                        .noneMatch(record -> record instanceof StreamsGroupRecord));
    }
}
