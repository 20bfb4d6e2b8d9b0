package io.muster.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.GroupStory;
import io.muster.core.collection.Partitions;
import io.muster.core.message.Command;
import io.muster.core.message.ConsumerGroupRecord.TargetSet;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.MemberHeartbeat.Sender;
import io.muster.core.state.Decision;
import io.muster.core.value.GroupState;
import io.muster.core.value.member.ClientInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LargeGroupTest {
    private static final int MEMBERS = 1_000;

    private final GroupStory story = new GroupStory();

    @Test
    void join_ofAThousandMembersAtOnce_isOneTarget() {
        story.topic("foo", 2 * MEMBERS);
        story.decide(List.of(heartbeat("m0000", 0)));
        List<Command> joins = new ArrayList<>();
        for (int i = 1; i < MEMBERS; i++) {
            joins.add(heartbeat(String.format("m%04d", i), 0));
        }

        List<GroupStory.Scene> scenes = story.decide(joins);

        assertThat(scenes.get(0).decision().replies()).hasSize(MEMBERS - 1);
        long targets = scenes.stream()
                .flatMap(scene -> scene.decision().records().stream())
                .filter(record -> record instanceof TargetSet target
                        && target.partitions().size() > 0)
                .count();
        assertThat(targets).as("one for each member").isEqualTo(MEMBERS);
        ConsumerGroup group = ConsumerGroup.of(story.group());
        assertThat(group.groupEpoch()).isEqualTo(1 + MEMBERS);
        assertThat(group.members().all())
                .allSatisfy(member -> assertThat(member.target().size()).isEqualTo(2));
    }

    @Test
    void heartbeat_inALargeStableGroup_emitsNothing() {
        story.topic("foo", MEMBERS);
        List<Command> joins = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            joins.add(heartbeat(String.format("m%04d", i), 0));
        }
        story.decide(joins);
        int epoch = ConsumerGroup.of(story.group()).groupEpoch();

        Decision decision =
                story.decide(List.of(heartbeat("m0500", epoch))).get(0).decision();

        assertThat(ConsumerGroup.of(story.group()).state()).isEqualTo(GroupState.STABLE);
        assertThat(decision.records()).isEmpty();
        assertThat(decision.replies()).hasSize(1);
    }

    @Test
    void leaveAndJoin_ofOneMember_writeOnlyWhatMoves() {
        story.topic("foo", MEMBERS);
        List<Command> joins = new ArrayList<>();
        for (int i = 0; i < MEMBERS; i++) {
            joins.add(heartbeat(String.format("m%04d", i), 0));
        }
        story.decide(joins);

        assertThat(recordsUntilStable(heartbeat("m0500", -1))).hasSizeLessThan(15);
        assertThat(recordsUntilStable(heartbeat("new", 0))).hasSizeLessThan(15);

        story.newLeader();
        assertThat(story.group().typed().state()).isEqualTo(GroupState.STABLE);
    }

    @ParameterizedTest
    @CsvSource({
        // members, topics, partitions of each, subscriptions differ, racks, assignor, in the background
        "10, 2000, 1, true, 3, uniform, true",
        "10, 2000, 1, true, 0, uniform, true",
        "10, 500, 20, true, 3, uniform, true",
        "30, 20, 1000, false, 30, uniform, true",
        "10, 2000, 1, false, 0, uniform, false",
        "30, 20, 1000, false, 30, range, false",
        "10, 2000, 1, true, 3, range, false",
        "100, 10, 100, false, 3, uniform, false",
        "30, 20, 30, true, 3, uniform, false"
    })
    void target_goesToTheBackground_soonerIfUniformHasMoreToConsider(
            int members, int topics, int partitions, boolean differ, int racks, String assignor, boolean isLarge) {
        ConsumerStoryScript script = new ConsumerStoryScript();
        Random random = new Random(1);
        IntStream.range(0, topics).forEach(topic -> script.story().topic("t" + topic, partitions));
        String joins = IntStream.range(0, members)
                .mapToObj(member -> "join m" + member + " assignor=" + assignor
                        + (racks == 0 ? "" : " rack=z" + member % racks) + " topics="
                        + IntStream.range(0, topics)
                                .filter(topic -> !differ || random.nextBoolean())
                                .mapToObj(topic -> "t" + topic)
                                .collect(Collectors.joining(",")))
                .collect(Collectors.joining(" & "));

        assertThat(script.play("> " + joins).contains("ComputeTarget")).isEqualTo(isLarge);
    }

    private List<GroupRecord> recordsUntilStable(ConsumerHeartbeat change) {
        story.pass(1_000);
        List<GroupStory.Scene> scenes = new ArrayList<>(story.decide(List.of(change)));
        for (int round = 0; round < 4; round++) {
            scenes.addAll(story.decide(ConsumerGroup.of(story.group()).members().all().stream()
                    .map(member -> new ConsumerHeartbeat(
                            heartbeat(member.id(), member.epoch()).sender(),
                            null,
                            null,
                            null,
                            member.current().assigned()))
                    .toList()));
        }
        assertThat(story.group().typed().state()).isEqualTo(GroupState.STABLE);
        return scenes.stream()
                .flatMap(scene -> scene.decision().records().stream())
                .toList();
    }

    private static ConsumerHeartbeat heartbeat(String memberId, int epoch) {
        boolean joins = epoch == 0;
        return new ConsumerHeartbeat(
                new Sender(
                        GroupStory.GROUP,
                        memberId,
                        epoch,
                        null,
                        null,
                        joins ? 60_000 : -1,
                        new ClientInfo("c", "/h"),
                        1),
                joins ? List.of("foo") : null,
                null,
                null,
                joins ? Partitions.none() : null);
    }
}
