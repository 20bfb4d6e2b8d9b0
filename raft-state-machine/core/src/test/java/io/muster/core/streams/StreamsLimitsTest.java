package io.muster.core.streams;

import static io.muster.core.streams.StreamsApplication.join;
import static io.muster.core.streams.TopologyNotation.subtopology;
import static io.muster.core.streams.TopologyNotation.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.GroupStory;
import io.muster.core.MeteredGroup;
import io.muster.core.collection.PartitionNumbers;
import io.muster.core.collection.Partitions;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.BrokerQuestion;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.GroupInspection;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.Response.StreamsHeartbeatResponse;
import io.muster.core.message.Response.StreamsStatus;
import io.muster.core.message.StreamsCommand;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsHeartbeat.OffsetReport;
import io.muster.core.message.StreamsHeartbeat.OwnedTasks;
import io.muster.core.message.StreamsHeartbeat.ProcessDetails;
import io.muster.core.message.StreamsLimits;
import io.muster.core.state.GroupConfigs;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.value.Bytes;
import io.muster.core.value.GroupState;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.member.Endpoint;
import io.muster.core.value.topic.TopicInfo;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.CopartitionGroup;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StreamsLimitsTest {
    private static final Topology SMALL = topology(0, subtopology("0", "in"));

    private final MeteredGroup group = new MeteredGroup();
    private final StreamsApplication application = new StreamsApplication(group);

    @ParameterizedTest
    @EnumSource(
            names = {
                "SUBTOPOLOGIES",
                "SUBTOPOLOGY_ID_LENGTH",
                "TOPOLOGY_TOPICS",
                "COPARTITION_ENTRIES",
                "INTERNAL_TOPIC_CONFIGS",
                "TOPOLOGY_CONFIGS",
                "OWNED_TASKS",
                "TASK_OFFSETS",
                "CLIENT_TAGS",
                "PROCESS_TEXT_LENGTH"
            })
    void heartbeat_justPastALimit_isRefusedByName(ClientLimit limit) {
        assertThat(StreamsLimits.refusal(heartbeatWith(limit, limit.max()))).isEmpty();

        assertRefused(group.decide(heartbeatWith(limit, limit.max() + 1)), limit);
        assertThat(group.group().exists()).isFalse();
    }

    @Test
    void join_withTheLargestPartitionCount_createsNoTopic() {
        group.topics(Map.of("in", 1, "r", 0));

        StreamsHeartbeatResponse answer = application.send(join(
                "m", topology(0, subtopology("0", "in", ">r"), subtopology("1", "*r=" + Integer.MAX_VALUE))));

        assertThat(answer.status()).containsExactly(tooLarge(ClientLimit.TASKS, Integer.MAX_VALUE + 1L));
        assertThat(answer.questions()).noneMatch(BrokerQuestion.CreateTopics.class::isInstance);
    }

    @Test
    void changedTopology_withTooManyTasks_isRefusedForThatLimit() {
        group.topics(Map.of("in", 1, "wide", ClientLimit.TASKS.max()));
        application.send(join("old", SMALL));

        Response answer = group.decide(join("new", topology(0, subtopology("0", "in"), subtopology("1", "wide"))));

        assertThat(answer)
                .isInstanceOfSatisfying(
                        Refused.class, refused -> assertThat(refused.cause()).isEqualTo(ClientLimit.TASKS));
    }

    @Test
    void source_thatGrowsPastTheLimit_stopsTheGroupWithAStatus() {
        group.topics(Map.of("in", ClientLimit.TASKS.max()));
        application.send(join("m", SMALL));
        application.settle();
        assertThat(application.tasksOf("m").active().size()).isEqualTo(ClientLimit.TASKS.max());

        group.topics(Map.of("in", ClientLimit.TASKS.max() + 1));

        assertThat(application.round().get(0).status())
                .containsExactly(tooLarge(ClientLimit.TASKS, ClientLimit.TASKS.max() + 1));
        assertThat(group.group().typed().state()).isEqualTo(GroupState.NOT_READY);
    }

    @Test
    void source_thatAppearsAndMultipliesTheStores_getsAStatus() {
        Topology stores = TopologyShape.STORES.of(0, "", 999);
        application.createTopics(stores, 0);
        application.send(join("m", stores));

        group.topics(Map.of("in", 251));

        assertThat(application.round().get(0).status()).containsExactly(tooLarge(ClientLimit.TASK_PARTITIONS, 251_000));
        assertThat(((GroupInspection) group.decide(new OperatorCommand.Inspect(MeteredGroup.GROUP))).waiting())
                .extracting(GroupInspection.Wait::kind)
                .containsExactly(GroupInspection.Wait.Kind.TOO_MANY_TASKS);
    }

    @Test
    void storedGroup_pastTheLimit_goesOnButCannotGrow() {
        int tasks = ClientLimit.TASKS.max() + 1;
        group.topics(Map.of("in", 1));
        application.send(join("m", SMALL));
        group.load(new CommonRecord.TopicBasisSet(
                new TreeMap<>(Map.of("in", new TopicInfo("in", GroupStory.idOf("in"), tasks)))));
        group.topics(Map.of("in", tasks));

        application.send(join("n", SMALL));
        application.settle();
        assertThat(application.tasksOf("m").active().size()
                        + application.tasksOf("n").active().size())
                .isEqualTo(tasks);

        group.topics(Map.of("in", tasks + 1));
        assertThat(application.round().get(0).status()).containsExactly(tooLarge(ClientLimit.TASKS, tasks + 1));
    }

    @Test
    void target_ofManyTasksForOneMember_leavesTheShardsThread() {
        group.topics(Map.of("in", ClientLimit.TASKS.max()));
        group.config(GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS, "2");
        group.config(GroupConfigs.STREAMS_ASSIGNOR_OFFLOAD, "false");

        application.send(join("m", SMALL));

        assertThat(group.takeCosts()).anyMatch(cost -> !cost.onShardThread());
    }

    @Test
    void update_withTooManyTopologiesInUse_isRefusedUntilOneIsUnused() {
        group.topics(Map.of("in", 1));
        int max = ClientLimit.TOPOLOGIES_IN_USE.max();
        IntStream.range(0, max)
                .forEach(epoch -> application.send(join("m" + epoch, new Topology(epoch, SMALL.subtopologies()))));
        StreamsHeartbeat update = join("new", new Topology(max, SMALL.subtopologies()));

        assertRefused(group.decide(update), ClientLimit.TOPOLOGIES_IN_USE);

        application.send(StreamsApplication.leave("m0"));
        assertThat(application.send(update).memberEpoch()).isPositive();
    }

    @Test
    void update_withTooManyTopicsInUse_isRefused() {
        group.topics(Map.of("in", 1));
        Topology largest = topology(0, subtopology("0", Collections.nCopies(ClientLimit.TOPOLOGY_TOPICS.max(), "in")));
        application.send(join("a", largest));
        application.send(join("b", new Topology(1, largest.subtopologies())));

        assertRefused(
                group.decide(join("c", new Topology(2, SMALL.subtopologies()))), ClientLimit.TOPOLOGY_TOPICS_IN_USE);
    }

    @Test
    void offsets_pastTheGroupsLimit_areIgnoredWhileOthersAreReplaced() {
        group.topics(Map.of("in", 1));
        int each = ClientLimit.TASK_OFFSETS.max();
        OffsetReport report = new OffsetReport(offsets(each), null);
        for (int member = 0; member < ClientLimit.GROUP_TASK_OFFSETS.max() / each; member++) {
            application.send(join("m" + member, SMALL));
            application.send(application.heartbeat("m" + member, report));
        }
        application.send(join("last", SMALL));

        assertThat(group.decide(application.heartbeat("last", new OffsetReport(offsets(1), null))))
                .isInstanceOf(StreamsHeartbeatResponse.class);
        assertThat(StreamsGroup.of(group.group()).members().reportedCount())
                .isEqualTo(ClientLimit.GROUP_TASK_OFFSETS.max());
        assertThat(group.decide(application.heartbeat("m0", new OffsetReport(null, offsets(each)))))
                .isInstanceOf(StreamsHeartbeatResponse.class);
        assertThat(StreamsGroup.of(group.group()).members().get("m0").offsets().endOffsets())
                .hasSize(each);
    }

    @Test
    void description_justPastTheLimit_isRefused() {
        group.topics(Map.of("in", 1));
        application.send(join("m", SMALL));
        IntFunction<Response> update = size -> group.decide(
                new StreamsCommand.UpdateTopologyDescription(MeteredGroup.GROUP, "m", 0, Bytes.copyOf(new byte[size])));

        assertThat(update.apply(ClientLimit.TOPOLOGY_DESCRIPTION_BYTES.max())).isEqualTo(new Response.Done());
        assertRefused(
                update.apply(ClientLimit.TOPOLOGY_DESCRIPTION_BYTES.max() + 1), ClientLimit.TOPOLOGY_DESCRIPTION_BYTES);
    }

    @Test
    void rackAwareTags_justPastTheLimit_areRefused() {
        IntFunction<Response> set = count -> group.config(
                GroupConfigs.STREAMS_RACK_AWARE_TAGS,
                String.join(",", entries(count).keySet()));

        assertThat(set.apply(ClientLimit.RACK_AWARE_TAGS.max())).isNotInstanceOf(Refused.class);
        assertRefused(set.apply(ClientLimit.RACK_AWARE_TAGS.max() + 1), ClientLimit.RACK_AWARE_TAGS);
    }

    @Test
    void status_aboutThousandsOfTopics_fitsAStringOfKafkasProtocol() {
        List<String> topics =
                IntStream.range(0, 5_000).mapToObj(number -> "in" + number).toList();
        CopartitionGroup all =
                new CopartitionGroup(IntStream.range(0, topics.size()).boxed().toList(), List.of(), List.of());
        Topology joined =
                topology(0, new Subtopology("0", topics, List.of(), List.of(), List.of(), List.of(), List.of(all)));
        application.createTopics(joined, 1);
        group.topics(Map.of("in0", 2));

        assertThat(application.send(join("m", joined)).status().get(0).detail())
                .startsWith("Following topics do not have the same number of partitions")
                .hasSizeLessThan(Short.MAX_VALUE / 3);
    }

    private static void assertRefused(Response response, ClientLimit limit) {
        assertThat(response)
                .isInstanceOfSatisfying(
                        Refused.class,
                        refused -> assertThat(refused.message())
                                .contains(limit.refusal(limit.max() + 1L).orElseThrow()));
    }

    private static StreamsStatus tooLarge(ClientLimit limit, long count) {
        return new StreamsStatus(
                StreamsStatus.Code.INCORRECTLY_PARTITIONED_TOPICS,
                limit.refusal(count).orElseThrow());
    }

    private static StreamsHeartbeat heartbeatWith(ClientLimit limit, int count) {
        return switch (limit) {
            case SUBTOPOLOGIES -> join("m", TopologyShape.CHAIN.of(0, "", count));
            case SUBTOPOLOGY_ID_LENGTH -> join("m", topology(0, subtopology("x".repeat(count), "in")));
            case TOPOLOGY_TOPICS -> join("m", TopologyShape.STORES.of(0, "", count - 1));
            case COPARTITION_ENTRIES ->
                joinWith(
                        List.of(),
                        List.of(new CopartitionGroup(Collections.nCopies(count - 1, 0), List.of(), List.of())));
            case INTERNAL_TOPIC_CONFIGS -> joinWith(List.of(new InternalTopic("log", 0, 0, entries(count))), List.of());
            case TOPOLOGY_CONFIGS ->
                joinWith(
                        IntStream.rangeClosed(0, count / 100)
                                .mapToObj(topic -> new InternalTopic(
                                        "log" + topic, 0, 0, entries(Math.min(100, count - 100 * topic))))
                                .toList(),
                        List.of());
            case OWNED_TASKS ->
                heartbeat(
                        new OwnedTasks(
                                Partitions.copyOf(Map.of("0", PartitionNumbers.below(count))),
                                Partitions.none(),
                                Partitions.none()),
                        OffsetReport.UNCHANGED);
            case TASK_OFFSETS -> heartbeat(OwnedTasks.UNCHANGED, new OffsetReport(null, offsets(count)));
            case CLIENT_TAGS -> join("m", SMALL, new ProcessDetails("p", null, entries(count)));
            case PROCESS_TEXT_LENGTH ->
                join("m", SMALL, new ProcessDetails("p", new Endpoint("h".repeat(count), 1), null));
            default -> throw new IllegalArgumentException(limit + " is not a limit of a Streams heartbeat");
        };
    }

    private static StreamsHeartbeat joinWith(List<InternalTopic> changelogs, List<CopartitionGroup> copartitions) {
        return join(
                "m",
                topology(
                        0,
                        new Subtopology(
                                "0", List.of("in"), List.of(), changelogs, List.of(), List.of(), copartitions)));
    }

    private static StreamsHeartbeat heartbeat(OwnedTasks tasks, OffsetReport offsets) {
        return new StreamsHeartbeat(
                StreamsApplication.sender("m", 1), 0, null, tasks, ProcessDetails.UNCHANGED, offsets, false);
    }

    private static SortedMap<String, String> entries(int count) {
        TreeMap<String, String> entries = new TreeMap<>();
        IntStream.range(0, count).forEach(number -> entries.put("k" + number, "v"));
        return entries;
    }

    private static List<TaskOffset> offsets(int count) {
        return IntStream.range(0, count)
                .mapToObj(partition -> new TaskOffset("0", partition, 1))
                .toList();
    }
}
