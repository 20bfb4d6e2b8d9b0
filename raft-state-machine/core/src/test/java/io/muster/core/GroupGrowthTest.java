package io.muster.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.muster.core.collection.Partitions;
import io.muster.core.message.Command;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.topology.Topology;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Counts allocated bytes as a measure of work: unlike time, they do not depend on the machine's load. */
class GroupGrowthTest {
    @ParameterizedTest
    @EnumSource(GroupType.class)
    void keepAlive_withManyMembersAndTopics_costsNoMoreThanWithOne(GroupType type) {
        long small = bytesOf(type, 1, MemberHeartbeat::asKeepAlive);

        assertThat(bytesOf(type, 100, MemberHeartbeat::asKeepAlive)).isLessThan(2 * small);
    }

    @Test
    void offsetReport_withManyMembers_costsNoMoreThanWithOne() {
        var report = new StreamsHeartbeat.OffsetReport(
                List.of(new TaskOffset("0", 0, 1)), List.of(new TaskOffset("0", 0, 1_000_000)));
        UnaryOperator<MemberHeartbeat> reporting = keepAlive -> new StreamsHeartbeat(
                keepAlive.sender(),
                0,
                null,
                StreamsHeartbeat.OwnedTasks.UNCHANGED,
                StreamsHeartbeat.ProcessDetails.UNCHANGED,
                report,
                false);
        long small = bytesOf(GroupType.STREAMS, 1, reporting);

        assertThat(bytesOf(GroupType.STREAMS, 100, reporting)).isLessThan(2 * small);
    }

    @Test
    void describe_namesOnlyTheTopicsOfTheGroup() {
        GroupStory story = new GroupStory();
        story.topic("mine", 1);
        story.topic("other", 1);
        story.decide(List.of(heartbeat(GroupType.CONSUMER, "m", 0, List.of("mine"))));

        Response response = story.preview(new GroupCommand.Describe(GroupStory.GROUP, GroupType.CONSUMER))
                .replies()
                .get(0)
                .response();

        assertThat(((GroupDescription.Consumer) response).topicNames().values()).containsExactly("mine");
    }

    private static long bytesOf(GroupType type, int size, UnaryOperator<MemberHeartbeat> measured) {
        GroupStory story = new GroupStory();
        List<String> names =
                IntStream.range(0, size).mapToObj(number -> "n" + number).toList();
        names.forEach(name -> story.topic(name, size));
        story.decide(List.of(new GroupCommand.AlterConfigs(
                GroupStory.GROUP,
                new TreeMap<>(Map.of(
                        GroupConfigs.STREAMS_INITIAL_REBALANCE_DELAY,
                        Optional.of("0"),
                        GroupConfigs.STREAMS_ASSIGNOR_NAME,
                        Optional.of("highly_available"))),
                false)));
        story.decide(names.stream().map(id -> heartbeat(type, id, 0, names)).toList());
        MemberHeartbeat keepAlive =
                heartbeat(type, "n0", story.group().typed().groupEpoch(), names).asKeepAlive();
        story.decide(List.of(keepAlive));
        assertThat(story.group().typed().state()).isEqualTo(GroupState.STABLE);
        Command command = measured.apply(keepAlive);
        assertThat(story.preview(command).replies().get(0).response()).isNotInstanceOf(Response.Refused.class);

        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int round = 0; round < 10; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            story.preview(command);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        return least;
    }

    private static MemberHeartbeat heartbeat(GroupType type, String id, int epoch, List<String> topics) {
        var sender = new MemberHeartbeat.Sender(
                GroupStory.GROUP, id, epoch, null, null, 60_000, new ClientInfo("c", "/h"), 1);
        var subtopology = new Topology.Subtopology("0", topics, List.of(), List.of(), List.of(), List.of(), List.of());
        return switch (type) {
            case CONSUMER -> new ConsumerHeartbeat(sender, topics, null, null, Partitions.none());
            case STREAMS ->
                new StreamsHeartbeat(
                        sender,
                        0,
                        new Topology(0, List.of(subtopology)),
                        new StreamsHeartbeat.OwnedTasks(Partitions.none(), Partitions.none(), Partitions.none()),
                        new StreamsHeartbeat.ProcessDetails(id, null, null),
                        StreamsHeartbeat.OffsetReport.UNCHANGED,
                        false);
        };
    }
}
