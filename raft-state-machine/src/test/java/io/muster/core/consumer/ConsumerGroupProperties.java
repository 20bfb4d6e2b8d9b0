package io.muster.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.ConstraintChecks;
import io.muster.core.PoolChecks;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.state.Group;
import io.muster.core.value.GroupState;
import io.muster.testing.ManySeeds;
import io.muster.testing.PropertySeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** Random lives of a group whose members keep to the protocol; a failing one is replayed from its seed. */
@AddLifecycleHook(PropertySeeds.class)
@ManySeeds
@Tag("virtual")
class ConsumerGroupProperties {
    @Property(tries = 250)
    @Tag("full")
    void manyMoreLives_doTheSame(@ForAll long seed) {
        anyLife_neverGivesAPartitionTwice_andEndsSettled(~seed);
    }

    @Property(tries = 50)
    void anyLife_neverGivesAPartitionTwice_andEndsSettled(@ForAll long seed) {
        RandomConsumerLife life = new RandomConsumerLife(new Random(seed));
        int groupEpoch = 0;
        for (int step = 0; step < 60; step++) {
            life.step();

            ConsumerGroup group = ConsumerGroup.of(life.story().group());
            assertThat(group.groupEpoch()).isGreaterThanOrEqualTo(groupEpoch);
            assertThat(group.assignmentEpoch()).isLessThanOrEqualTo(group.groupEpoch());
            groupEpoch = group.groupEpoch();
            checkOwners(group);
        }
        life.settle();
        checkSettled(life);
    }

    @Property(tries = 30)
    void anyLife_withPausesAndDrains_followsThem_andEndsSettledWithoutThem(@ForAll long seed) {
        RandomConsumerLife life = new RandomConsumerLife(new Random(seed));
        for (int step = 0; step < 60; step++) {
            life.step();
            checkPauses(life.story().group());
            if (step % 3 == 0) {
                life.steer();
                checkPauses(life.story().group());
            }
            checkOwners(ConsumerGroup.of(life.story().group()));
        }
        life.settle();
        ConstraintChecks.membersHaveFollowed(life.story());
        life.endConstraints();
        life.settle();
        checkSettled(life);
    }

    @Property(tries = 40)
    void anyLife_withPlans_followsPausesAndDrains_andEndsSettled(@ForAll long seed) {
        RandomConsumerLife life = new RandomConsumerLife(new Random(seed));
        for (int step = 0; step < 60; step++) {
            life.step();
            if (step % 3 == 0) {
                life.balance();
            }
            if (step % 7 == 0) {
                life.steer();
            }
            checkPauses(life.story().group());
            checkOwners(ConsumerGroup.of(life.story().group()));
        }
        life.settle();
        ConstraintChecks.membersHaveFollowed(life.story());
        life.endConstraints();
        life.settle();
        checkSettled(life);
        assertThat(life.story().group().loadPlan().moves()).isEmpty();
    }

    /** A topic that the group no longer reads has no name. */
    @Property(tries = 40)
    void anyLife_withPools_givesEachSideItsShare_andEndsSettledWithoutThem(@ForAll long seed) {
        RandomConsumerLife life = new RandomConsumerLife(new Random(seed));

        for (int step = 0; step < 60; step++) {
            life.step();
            if (step % 5 == 0) {
                life.changePools();
            } else if (step % 7 == 0) {
                life.steer();
            } else if (step % 3 == 0 && seed % 2 == 0) {
                life.balance();
            }

            checkPauses(life.story().group());
            checkOwners(ConsumerGroup.of(life.story().group()));
            PoolChecks.always(life.story().group());
        }
        life.endConstraints();
        life.settle();

        Group group = life.story().group();
        PoolChecks.atRest(
                group,
                group.topicBasis().keySet(),
                (member, topic) ->
                        ConsumerGroup.of(group).members().subscribesTo(((ConsumerMember) member).profile(), topic));
        life.deletePools();
        life.settle();
        checkSettled(life);
    }

    private static void checkPauses(Group group) {
        ConstraintChecks.targetsFollowPauses(
                group, (memberId, topic) -> group.topicBasis().containsKey(topic) ? List.of(topic) : List.of());
    }

    private static void checkOwners(ConsumerGroup group) {
        List<String> held = new ArrayList<>();
        for (ConsumerMember member : group.members().all()) {
            member.held().forEach((topic, partition) -> {
                held.add(topic + ":" + partition);
                assertThat(member.current().heldSince().values()).anyMatch(some -> some.contains(topic, partition));
                assertThat(group.members().isHeldByOthers(topic, partition, member.id()))
                        .isFalse();
            });
        }
        assertThat(held).doesNotHaveDuplicates();
        assertThat(group.members().holders().size()).isEqualTo(held.size());
    }

    private static void checkSettled(RandomConsumerLife life) {
        ConsumerGroup group = ConsumerGroup.of(life.story().group());
        if (group.isEmpty()) {
            return;
        }
        assertThat(group.state()).isEqualTo(GroupState.STABLE);
        Set<String> assigned = new TreeSet<>();
        group.members()
                .all()
                .forEach(member -> member.current()
                        .assigned()
                        .forEach((topic, partition) -> assigned.add(topic + ":" + partition)));
        assertThat(assigned).hasSize(group.members().subscribedTopics().size() * RandomConsumerLife.PARTITIONS);
        assertThat(life.beatAll())
                .allSatisfy(scene -> assertThat(scene.decision().records())
                        .noneMatch(record -> record instanceof ConsumerGroupRecord));
    }
}
