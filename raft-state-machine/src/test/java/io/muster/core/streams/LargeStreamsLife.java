package io.muster.core.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.admin.explain.WhatIf;
import io.muster.core.LeaderSnapshot;
import io.muster.core.MeteredGroup;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.BrokerQuestion;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsCommand;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsHeartbeat.OffsetReport;
import io.muster.core.message.StreamsHeartbeat.ProcessDetails;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.member.Endpoint;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.Subtopology;
import io.muster.core.value.topology.Topology.TaskId;
import io.muster.rpc.proto.AdminWire.WhatIfRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The life of one large Streams application, from missing topics over a topology update to the last leave. */
final class LargeStreamsLife {
    /**
     * @param size of the shape
     * @param partitions of each topic
     * @param threads members in each process
     * @param tags rack-aware tags, each with another number of values
     */
    record Plan(
            TopologyShape shape,
            int size,
            int partitions,
            int members,
            int threads,
            String assignor,
            int standbys,
            int tags) {}

    private final Plan plan;
    private final Random random;
    private final MeteredGroup group = new MeteredGroup();
    private final StreamsApplication application = new StreamsApplication(group);
    private final Topology topology;
    private final Map<String, Integer> partitions = new TreeMap<>();

    LargeStreamsLife(Plan plan, Random random) {
        this.plan = plan;
        this.random = random;
        this.topology = plan.shape().of(0, "a", plan.size());
        topology.requiredTopics()
                .forEach(topic ->
                        partitions.put(topic, plan.shape() == TopologyShape.COPARTITIONS ? 2 : plan.partitions()));
        if (plan.shape() == TopologyShape.LOPSIDED) {
            partitions.put(TopologyShape.WIDE_TOPIC, plan.size());
            partitions.put("log", plan.size());
        }
    }

    /** About what the topology takes in a request. */
    long topologyBytes() {
        return topology.subtopologies().stream()
                .mapToLong(part -> 8L
                        + part.id().length()
                        + 6L * part.copartitionGroups().size()
                        + Stream.of(part.allSources(), part.repartitionSinkTopics(), topology.changelogs(part.id()))
                                .flatMap(List::stream)
                                .mapToInt(name -> name.length() + 1)
                                .sum())
                .sum();
    }

    long tasks() {
        return topology.subtopologies().stream().mapToLong(this::tasksOf).sum();
    }

    private int tasksOf(Subtopology subtopology) {
        return partitions.getOrDefault(subtopology.allSources().get(0), 0);
    }

    /** Runs all stages, and hands over the name and the costs of each. */
    void run(BiConsumer<String, List<MeteredGroup.Cost>> costs) {
        Map<String, Runnable> stages = new LinkedHashMap<>();
        stages.put("start", this::start);
        stages.put("scale out", this::scaleOut);
        stages.put("report offsets", this::reportOffsets);
        stages.put("update", this::update);
        stages.put("leave", this::leave);
        stages.forEach((name, stage) -> {
            stage.run();
            costs.accept(name, group.takeCosts());
        });
    }

    private void start() {
        group.config(GroupConfigs.STREAMS_ASSIGNOR_NAME, plan.assignor());
        group.config(GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS, String.valueOf(plan.standbys()));
        group.config(GroupConfigs.STREAMS_RACK_AWARE_TAGS, String.join(",", tags(0).keySet()));
        Map<String, Integer> onlyExternal = new TreeMap<>(partitions);
        onlyExternal.replaceAll((topic, count) -> topic.startsWith("in") ? count : 0);
        group.topics(onlyExternal);
        TreeMap<String, String> failures = new TreeMap<>();
        for (BrokerQuestion question : application.send(join(0, topology)).questions()) {
            if (question instanceof BrokerQuestion.CreateTopics create) {
                create.topics().forEach(topic -> failures.put(topic.name(), "No such luck."));
            }
        }
        group.decide(new StreamsCommand.InternalTopicsReported(MeteredGroup.GROUP, failures));
        assertThat(application.round().get(0).status())
                .anySatisfy(status -> assertThat(status.detail()).contains("No such luck."));
        group.topics(partitions);
        settle();
    }

    private void scaleOut() {
        for (int member = 1; member < plan.members(); member += 10) {
            application.send(IntStream.range(member, Math.min(member + 10, plan.members()))
                    .mapToObj(number -> join(number, topology))
                    .toList());
        }
        commit(id(0));
        settle();
    }

    private void reportOffsets() {
        List<TaskId> all = new ArrayList<>();
        topology.subtopologies()
                .forEach(part -> IntStream.range(0, tasksOf(part))
                        .forEach(partition -> all.add(new TaskId(part.id(), partition))));
        String first = topology.subtopologies().get(0).id();
        Stream.of(Integer.MIN_VALUE, -1, Integer.MAX_VALUE).forEach(partition -> all.add(new TaskId(first, partition)));
        for (String id : application.memberIds().stream().limit(3).toList()) {
            Collections.shuffle(all, random);
            List<TaskOffset> offsets = all.stream()
                    .limit(ClientLimit.TASK_OFFSETS.max())
                    .map(task -> new TaskOffset(task.subtopologyId(), task.partition(), random.nextInt(30_000)))
                    .toList();
            List<TaskOffset> ends = offsets.stream()
                    .limit(random.nextInt(offsets.size()))
                    .map(offset ->
                            new TaskOffset(offset.subtopologyId(), offset.partition(), 20_000 + random.nextInt(10_000)))
                    .toList();
            List<StreamsCommand.PartitionEnd> read = new ArrayList<>();
            Response answer = application.send(application.heartbeat(id, new OffsetReport(offsets, ends)));
            for (BrokerQuestion question : answer.questions()) {
                if (question instanceof BrokerQuestion.ReadEndOffsets asked) {
                    asked.partitions()
                            .forEach((topic, partition) ->
                                    read.add(new StreamsCommand.PartitionEnd(topic, partition, 25_000)));
                }
            }
            group.decide(new StreamsCommand.EndOffsetsRead(MeteredGroup.GROUP, read));
        }
        settle();
    }

    /** Other subtopologies take over all topics. */
    private void update() {
        application.send(join(plan.members(), plan.shape().of(1, "b", plan.size())));
        application.round();
        group.decide(new GroupCommand.Describe(MeteredGroup.GROUP, GroupType.STREAMS));
        assertThat(group.<Optional<?>>inspect("what-if", LargeStreamsLife::whatIf))
                .isPresent();
        application.send(IntStream.range(0, plan.members())
                .mapToObj(number -> StreamsApplication.leave(id(number)))
                .toList());
        settle();
    }

    private static Optional<?> whatIf(LeaderSnapshot snapshot) {
        try {
            return WhatIf.of(snapshot, WhatIfRequest.newBuilder().setAdd(2).build(), Optional.empty());
        } catch (WhatIf.InvalidWhatIfException e) {
            throw new AssertionError(e);
        }
    }

    private void leave() {
        application.send(StreamsApplication.leave(id(plan.members())));
        assertThat(group.group().typed().state()).isEqualTo(GroupState.EMPTY);
    }

    private void settle() {
        application.settle();
        assertThat(application.memberIds().stream()
                        .mapToLong(id -> application.tasksOf(id).active().size())
                        .sum())
                .isEqualTo(tasks());
    }

    private void commit(String id) {
        Set<TopicPartition> read = new HashSet<>();
        application
                .tasksOf(id)
                .active()
                .forEach((subtopology, partition) -> read.add(new TopicPartition(
                        topology.find(subtopology).orElseThrow().allSources().get(0), partition)));
        Response response = group.decide(new CommitCommand.Admit(
                MeteredGroup.GROUP,
                "admission",
                MemberRequest.Connection.justOpened("connection"),
                new CommitCommand.Committer(id, "", application.epochOf(id)),
                CommitCommand.Kind.PLAIN,
                9,
                read));
        assertThat(response).isInstanceOf(Response.CommitAdmitted.class);
        group.decide(new CommitCommand.Settled(MeteredGroup.GROUP, "admission", false));
    }

    private StreamsHeartbeat join(int member, Topology sent) {
        int process = member / plan.threads();
        return StreamsApplication.join(
                id(member), sent, new ProcessDetails("p" + process, new Endpoint("h" + process, 1), tags(process)));
    }

    private SortedMap<String, String> tags(int process) {
        TreeMap<String, String> tags = new TreeMap<>();
        IntStream.range(0, plan.tags()).forEach(tag -> tags.put("t" + tag, "v" + process % (2 + tag * tag)));
        return tags;
    }

    private static String id(int member) {
        return "m" + member;
    }
}
