package io.muster.core.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.ConstraintChecks;
import io.muster.core.PoolChecks;
import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.state.KnownTopics;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.topology.PartitionsWithoutReader;
import io.muster.core.value.GroupState;
import io.muster.core.value.topic.TopicCatalogue;
import io.muster.testing.ManySeeds;
import io.muster.testing.PropertySeeds;
import io.muster.testing.RollChecks;
import io.muster.testing.RollChecks.Runner;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** Random versions run side by side in one group; a failing life is replayed from its seed. */
@AddLifecycleHook(PropertySeeds.class)
@ManySeeds
@Tag("virtual")
class TopologyRollProperties {
    @Property(tries = 30)
    @Tag("full")
    void manyMoreRolls_doTheSame(@ForAll long seed) {
        anyRoll_sharesNoPartition_andLeavesNoneUnread(~seed);
    }

    @Property(tries = 10)
    void anyRoll_sharesNoPartition_andLeavesNoneUnread(@ForAll long seed) {
        RandomRollLife life = new RandomRollLife(new Random(seed));
        PartitionTenures tenures = new PartitionTenures();

        for (int step = 0; step < 80; step++) {
            life.step();

            RollChecks.noneIsShared(runners(life));
            life.clients().forEach(client -> RollChecks.knowsItsTasks(life.runner(client.id, client.wanted)));
            tenures.check(StreamsGroup.of(life.story().group()));
        }
        life.settle();

        checkSettled(life);
    }

    @Property(tries = 30)
    @Tag("full")
    void anyRoll_withPausesAndDrains_followsThem(@ForAll long seed) {
        RandomRollLife life = new RandomRollLife(new Random(seed));
        for (int step = 0; step < 80; step++) {
            life.step();
            if (step % 3 == 0) {
                life.steer();
            }

            RollChecks.noneIsShared(runners(life));
            life.clients().forEach(client -> RollChecks.knowsItsTasks(life.runner(client.id, client.wanted)));
            StreamsGroupProperties.checkPauses(life.story().group());
        }
        life.settle();
        ConstraintChecks.membersHaveFollowed(life.story());
        life.endConstraints();
        life.settle();

        checkSettled(life);
    }

    private static List<Runner> runners(RandomRollLife life) {
        return StreamsGroup.of(life.story().group()).members().all().stream()
                .map(member -> life.runner(member.id(), member.held()))
                .toList();
    }

    @Property(tries = 10)
    void anyRoll_withPools_sharesNoPartition(@ForAll long seed) {
        RandomRollLife life = new RandomRollLife(new Random(seed));

        for (int step = 0; step < 80; step++) {
            life.step();
            if (step % 6 == 0) {
                life.changePools();
            }

            RollChecks.noneIsShared(runners(life));
            PoolChecks.always(life.story().group());
        }
        life.deletePools();
        life.settle();

        checkSettled(life);
    }

    private static void checkSettled(RandomRollLife life) {
        StreamsGroup group = StreamsGroup.of(life.story().group());
        if (group.isEmpty()) {
            return;
        }
        assertThat(group.state())
                .as(() -> group.status() + " " + group.members().all())
                .isEqualTo(GroupState.STABLE);
        assertThat(group.members().all()).allMatch(member -> member.held().equals(member.target()));
        RollChecks.noneIsShared(runners(life));
        Set<String> unread = RollChecks.allIsRead(runners(life));
        String explained = PartitionsWithoutReader.describe(
                        group,
                        new KnownTopics(
                                TopicCatalogue.EMPTY, life.story().group().topicBasis()))
                .orElse("");
        assertThat(unread).allMatch(explained::contains);
        assertThat(explained.isEmpty()).isEqualTo(unread.isEmpty());
        assertThat(life.beatAll())
                .allSatisfy(scene -> assertThat(scene.decision().records())
                        .noneMatch(record -> record instanceof StreamsGroupRecord));
    }
}
