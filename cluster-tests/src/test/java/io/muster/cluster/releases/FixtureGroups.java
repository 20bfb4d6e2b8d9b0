package io.muster.cluster.releases;

import static io.muster.cluster.releases.FixtureMember.TIMEOUT_MILLIS;
import static io.muster.cluster.releases.FixtureMember.untilAccepted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.releases.FixtureMember.OfConsumerGroup;
import io.muster.cluster.releases.FixtureMember.OfStreamsGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescription;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionNode;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData.TopologyDescriptionSubtopology;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.core.ConditionFactory;

/** Makes a group of every kind that a release can store. A release that stores something new adds it here. */
final class FixtureGroups {
    /** The topics that must exist, with their numbers of partitions. */
    static final Map<String, Integer> TOPICS =
            Map.of("orders", 6, "payments", 6, "logs-a", 2, "logs-b", 3, "first-events", 6, "second-events", 6);

    private final RawKafka gateway;
    private final ReleaseCommands commands;
    private final String prefix;
    private final SortedSet<String> ids = new TreeSet<>();

    /** @param prefix of the ids of the groups */
    FixtureGroups(RawKafka gateway, ReleaseCommands commands, String prefix) {
        this.gateway = gateway;
        this.commands = commands;
        this.prefix = prefix;
    }

    /** Also of groups that are deleted, or have only configs. */
    SortedSet<String> ids() {
        return ids;
    }

    void addConsumerGroups() {
        String dynamic = id("dynamic");
        configure(dynamic, Map.of("consumer.session.timeout.ms", "3000000", "consumer.heartbeat.interval.ms", "7000"));
        OfConsumerGroup first = join(consumer(dynamic, "a").setRackId("east"));
        settle(dynamic, first);
        first.commit("orders");
        OfConsumerGroup second =
                join(consumer(dynamic, "b").setRackId("west").setSubscribedTopicNames(List.of("orders", "payments")));
        OfConsumerGroup third = join(consumer(dynamic, "c"));
        settle(dynamic, first, second, third);
        third.leave(-1);
        settle(dynamic, first, second);

        String fixed = id("static");
        OfConsumerGroup stays = join(consumer(fixed, "a").setInstanceId("one").setServerAssignor("range"));
        OfConsumerGroup away = join(consumer(fixed, "b").setInstanceId("two").setServerAssignor("range"));
        settle(fixed, stays, away);
        away.leave(-2);

        String pattern = id("pattern");
        OfConsumerGroup matching =
                join(consumer(pattern, "a").setSubscribedTopicNames(List.of()).setSubscribedTopicRegex("logs-.*"));
        heartbeatUntil(pattern, "logs-b", matching);
        settle(pattern, matching);

        String reconciling = id("reconciling");
        OfConsumerGroup revoking = join(consumer(reconciling, "a").setServerAssignor("uniform"));
        settle(reconciling, revoking);
        join(consumer(reconciling, "b"));
        revoking.heartbeat();

        String odd = id("größe/日本 語");
        settle(odd, join(consumer(odd, "ä/ö").setSubscribedTopicNames(List.of("orders", "missing"))));
    }

    void addGroupsWithoutMembers() {
        configure(id("only-configs"), Map.of("streams.num.standby.replicas", "2"));
        leaveEmpty(id("empty"));
        commands.require("groups", "delete", leaveEmpty(id("deleted")));
        commands.require("groups", "release", leaveEmpty(id("released")));

        String removed = id("removed");
        configure(removed, Map.of("consumer.heartbeat.interval.ms", "6000"));
        OfConsumerGroup member = join(consumer(removed, "a"));
        settle(removed, member);
        member.commit("orders");
        commands.require("members", "remove", removed, "a");
    }

    void addStreamsGroups() {
        String stateful = id("stateful");
        configure(stateful, Map.of("streams.num.standby.replicas", "1", "streams.rack.aware.assignment.tags", "zone"));
        OfStreamsGroup first = join(instance(stateful, "a", "east", 8081).setInstanceId("one"));
        OfStreamsGroup second = join(instance(stateful, "b", "west", 8082));
        settle(stateful, first, second);
        first.reportOffsets("1", 40, 50);
        describeTopology(stateful);
        settle(stateful, first, second);

        String updated = id("updated");
        OfStreamsGroup stale = join(streams(updated, "a", reading(0, "orders")));
        settle(updated, stale);
        describeTopology(updated);
        OfStreamsGroup current = join(streams(updated, "b", reading(1, "orders", "payments")));
        heartbeatUntil(updated, "\"1\" : \\[", current, stale);
        current.heartbeat();

        String waiting = id("not-ready");
        settle(waiting, join(streams(waiting, "a", reading(0, "orders"))));
        join(streams(waiting, "b", reading(1, "missing")));

        String reconciling = id("streams-reconciling");
        OfStreamsGroup revoking = join(streams(reconciling, "a", reading(0, "orders")));
        settle(reconciling, revoking);
        join(streams(reconciling, "b", reading(0, "orders")));
        revoking.heartbeat();

        String stopping = id("shutting-down");
        OfStreamsGroup stopper = join(streams(stopping, "a", reading(0, "logs-a")));
        OfStreamsGroup away = join(streams(stopping, "b", reading(0, "logs-a")).setInstanceId("two"));
        settle(stopping, stopper, away);
        away.leave(-2);
        stopper.requestShutdown();
    }

    /** A frozen group with a vacancy, one with a member that waits for a vacancy, and a group of both protocols. */
    void addGroupsOfLevel5() {
        String vacancy = id("frozen-vacancy");
        OfConsumerGroup stays = join(consumer(vacancy, "a"));
        OfConsumerGroup leaves = join(consumer(vacancy, "b"));
        settle(vacancy, stays, leaves);
        commands.require("groups", "freeze", vacancy, "--for=24h", "--note=deploy", "--keep-lost");
        leaves.leave(-1);

        String newcomer = id("frozen-newcomer");
        settle(newcomer, join(streams(newcomer, "a", reading(0, "orders"))));
        commands.require("groups", "freeze", newcomer, "--for=24h");
        join(streams(newcomer, "b", reading(0, "orders")));

        String mixed = id("mixed");
        configure(mixed, Map.of("consumer.migration.policy", "upgrade"));
        joinClassic(mixed, 1);
        join(consumer(mixed, "modern"));
    }

    /** A group with two versions of its topology, which Muster has numbered. */
    void addGroupsOfLevel7() {
        String versioned = id("versioned");
        settle(versioned, join(streams(versioned, "a", reading(0, "orders"))));
        join(streams(versioned, "b", reading(0, "orders", "payments")));
    }

    /** Groups with pauses and a drain, with a seek that is done, and with one that waits for a member. */
    void addGroupsOfLevel8() {
        String steered = id("steered");
        OfConsumerGroup stays = join(consumer(steered, "a"));
        OfConsumerGroup drained = join(consumer(steered, "b"));
        settle(steered, stays, drained);
        commands.require("groups", "pause", steered, "--topic=orders:0,1", "--no-wait");
        commands.require("members", "drain", steered, "b", "--no-wait");
        settle(steered, stays, drained);

        String paused = id("streams-paused");
        OfStreamsGroup instance = join(streams(paused, "a", reading(0, "orders")));
        settle(paused, instance);
        commands.require("groups", "pause", paused, "--topic=orders:1", "--for=24h", "--note=repair", "--no-wait");
        settle(paused, instance);

        String done = id("seek-done");
        heartbeatUntil(done, "\"Stable\".*\"constraints\" : \\[ ]", beginSeek(done));
        commands.require("groups", "seek", done, "--status");

        beginSeek(id("seek-waiting")).heartbeat();
    }

    /** A group with a stored tenant, a tenant's limit, and a load plan with weights, a capacity and moves. */
    void addGroupsOfLevel10(String brokers) {
        // The tenant must be stored, because the last entry of the history names no client.
        commands.require("groups", "pause", leaveEmpty(id("stored-tenant")), "--topic=orders", "--no-wait");
        commands.require("tenants", "limit", "User:limited", "--groups=5", "--members=0");

        String loaded = id("loaded");
        String topic = prefix + "events";
        configure(loaded, Map.of("consumer.load.balancing.enable", "true"));
        configure(loaded, Map.of("consumer.short.heartbeats.enable", "false"));
        OfConsumerGroup slow = join(consumer(loaded, "a").setSubscribedTopicNames(List.of(topic)));
        OfConsumerGroup fast = join(consumer(loaded, "b").setSubscribedTopicNames(List.of(topic)));
        settle(loaded, slow, fast);
        // Without heartbeats, no target makes the moves, and no other plan replaces them.
        try (FixtureTraffic traffic = new FixtureTraffic(brokers, topic)) {
            traffic.overloadUntil(slow, fast, () -> history(loaded).contains("LOAD_MOVED"));
        }
    }

    /** Groups with a member in quarantine, with a guarded seek, and with a topology that is approved from its description. */
    void addGroupsOfLevel9() throws IOException {
        String quarantine = id("quarantine");
        configure(quarantine, Map.of("consumer.fence.producers.enable", "true"));
        OfConsumerGroup hung = join(consumer(quarantine, "a"));
        settle(quarantine, hung);
        OfConsumerGroup successor = join(consumer(quarantine, "b"));
        hung.heartbeat();
        commands.require("members", "remove", quarantine, "a");
        heartbeatUntil(quarantine, "\"Stable\".*QUARANTINE", successor);

        beginSeek(id("seek-guarded"), "--expect=orders:0=7").heartbeat();

        String described = id("described-versioned");
        configure(described, Map.of("streams.assignor.name", "balanced"));
        settle(described, join(streams(described, "a", reading(0, "orders"))));
        Path description = Files.writeString(Files.createTempFile("topology-", ".txt"), """
                Topologies:
                   Sub-topology: 0
                    Source: source (topics: [payments])
                      --> sink
                    Sink: sink (topic: logs-a)
                      <-- source
                """);
        commands.require("groups", "topology", "approve", described, description.toString());
        Files.delete(description);
    }

    /** Adopted groups, groups that have and had start offsets, and histories with a reset of offsets and a deleted changelog. */
    void addGroupsOfLevel11() {
        adopt(id("adopted-empty"));
        String adopted = id("adopted");
        joinClassic(adopted, TOPICS.get("orders"));
        adopt(adopted);

        // One record has the last epoch of a, and does not apply to the classic member.
        String mixed = id("adopted-mixed");
        joinClassic(mixed, TOPICS.get("orders"));
        adopt(mixed);
        OfConsumerGroup first = join(consumer(mixed, "a").setSubscribedTopicNames(List.of("logs-a")));
        settle(mixed, first);
        settle(mixed, join(consumer(mixed, "b").setSubscribedTopicNames(List.of("logs-b"))), first);

        String started = id("start-offsets");
        configure(started, Map.of("consumer.start.offset", "latest", "consumer.load.target.percent", "60"));
        OfConsumerGroup matching = join(consumer(started, "a").setSubscribedTopicRegex("logs-.*"));
        heartbeatUntil(started, "\"Stable\".*logs-b\" : \\[ \\d", matching);

        String ended = id("start-offsets-ended");
        configure(ended, Map.of("consumer.start.offset", "earliest"));
        settle(ended, join(consumer(ended, "a")));
        commands.require("groups", "config", ended, "--delete=consumer.start.offset");

        String reset = leaveEmpty(id("offsets-reset"));
        new OfConsumerGroup(gateway, consumer(reset, "").setMemberEpoch(-1)).commit("orders", 0, 3);
        awaitHistory(reset, "OFFSETS_RESET");

        String restoring = id("changelog-deleted");
        configure(restoring, Map.of("streams.load.target.percent", "60"));
        OfStreamsGroup instance = join(instance(restoring, "a", "east", 8083));
        settle(restoring, instance);
        deleteTopic(restoring + "-changelog");
        awaitHistory(restoring, "CHANGELOG_DELETED", instance);
        settle(restoring, instance);
    }

    /** A group that Muster has deleted because the brokers have dropped it. The nodes must release and check empty groups soon. */
    void addExpiredGroup(Admin brokers) {
        String expired = leaveEmpty(id("offsets-expired"));
        repeat(expired)
                .ignoreExceptions()
                .untilAsserted(() ->
                        brokers.deleteConsumerGroups(List.of(expired)).all().get());
        awaitHistory(expired, "keep no offsets");
    }

    private void adopt(String groupId) {
        configure(groupId, Map.of("consumer.adopt.classic.enable", "true"));
        awaitHistory(groupId, "UPGRADED");
    }

    /** Returns the member that has to give up the partition. */
    private OfConsumerGroup beginSeek(String groupId, String... options) {
        OfConsumerGroup owner = join(consumer(groupId, "a"));
        settle(groupId, owner);
        owner.commit("orders");
        Stream<String> command =
                Stream.of("groups", "seek", groupId, "--topic=orders:0", "--to-earliest", "--execute", "--timeout=4");
        AdminRun seek = commands.run(
                FixtureNode.ALL.get(0),
                Stream.concat(command, Stream.of(options)).toArray(String[]::new));
        assertThat(seek.output()).contains("The seek goes on");
        return owner;
    }

    /** Changes the groups that were made with another prefix, so that the log removes what a snapshot holds. */
    void changeGroupsOf(String earlier) {
        commands.require("groups", "delete", earlier + "removed");
        commands.require("members", "remove", earlier + "static", "--instance=two");
        commands.require("members", "remove", earlier + "pattern", "a");
        commands.require("members", "remove", earlier + "updated", "a");
        commands.require("members", "remove", earlier + "not-ready", "a");
        commands.require("members", "remove", earlier + "not-ready", "b");
        commands.require("groups", "reset-topology", earlier + "not-ready");
        configure(earlier + "dynamic", Map.of("consumer.heartbeat.interval.ms", "8000"));
    }

    private String id(String name) {
        ids.add(prefix + name);
        return prefix + name;
    }

    private String history(String groupId) {
        return commands.require("groups", "history", groupId, "-o=json");
    }

    private String leaveEmpty(String groupId) {
        OfConsumerGroup member = join(consumer(groupId, "a"));
        settle(groupId, member);
        member.commit("orders");
        member.leave(-1);
        return groupId;
    }

    private OfConsumerGroup join(ConsumerGroupHeartbeatRequestData request) {
        OfConsumerGroup member = new OfConsumerGroup(gateway, request);
        member.heartbeat();
        return member;
    }

    private OfStreamsGroup join(StreamsGroupHeartbeatRequestData request) {
        OfStreamsGroup member = new OfStreamsGroup(gateway, request);
        member.heartbeat();
        return member;
    }

    /** Sends heartbeats until the group is stable and some member has a partition or task. */
    private void settle(String groupId, FixtureMember... members) {
        heartbeatUntil(groupId, "\"Stable\".*\\[ \\d", members);
    }

    private void heartbeatUntil(String groupId, String described, FixtureMember... members) {
        repeat(groupId).untilAsserted(() -> {
            List.of(members).forEach(FixtureMember::heartbeat);
            assertThat(commands.require("groups", "describe", groupId, "-o=json"))
                    .containsPattern("(?s)" + described);
        });
    }

    private void awaitHistory(String groupId, String text, FixtureMember... members) {
        repeat(groupId).untilAsserted(() -> {
            List.of(members).forEach(FixtureMember::heartbeat);
            assertThat(history(groupId)).contains(text);
        });
    }

    private static ConditionFactory repeat(String groupId) {
        return await(groupId).pollInSameThread().pollDelay(Duration.ZERO).atMost(Duration.ofMinutes(1));
    }

    private static ConsumerGroupHeartbeatRequestData consumer(String groupId, String memberId) {
        return new ConsumerGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setSubscribedTopicNames(List.of("orders"));
    }

    private static StreamsGroupHeartbeatRequestData streams(String groupId, String memberId, Topology topology) {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(groupId)
                .setMemberId(memberId)
                .setTopology(topology);
    }

    /** One subtopology for each topic. */
    private static Topology reading(int epoch, String... topics) {
        Topology topology = new Topology().setEpoch(epoch);
        for (String topic : topics) {
            topology.subtopologies()
                    .add(new Subtopology()
                            .setSubtopologyId(
                                    Integer.toString(topology.subtopologies().size()))
                            .setSourceTopics(List.of(topic)));
        }
        return topology;
    }

    /** An instance of an application that joins two topics, repartitions the result and counts it. */
    private static StreamsGroupHeartbeatRequestData instance(String groupId, String memberId, String zone, int port) {
        String repartition = groupId + "-repartition";
        Subtopology joining = new Subtopology()
                .setSubtopologyId("0")
                .setSourceTopics(List.of("orders", "payments"))
                .setRepartitionSinkTopics(List.of(repartition))
                .setCopartitionGroups(List.of(new CopartitionGroup().setSourceTopics(List.of((short) 0, (short) 1))));
        Subtopology counting = new Subtopology()
                .setSubtopologyId("1")
                .setRepartitionSourceTopics(
                        List.of(new TopicInfo().setName(repartition).setPartitions(2)))
                .setStateChangelogTopics(List.of(new TopicInfo()
                        .setName(groupId + "-changelog")
                        .setReplicationFactor((short) 1)
                        .setTopicConfigs(
                                List.of(new KeyValue().setKey("cleanup.policy").setValue("compact")))));
        return streams(groupId, memberId, new Topology().setSubtopologies(List.of(joining, counting)))
                .setRackId(zone)
                .setUserEndpoint(new Endpoint().setHost("127.0.0.1").setPort(port))
                .setClientTags(List.of(new KeyValue().setKey("zone").setValue(zone)));
    }

    private void describeTopology(String groupId) {
        TopologyDescriptionNode source = new TopologyDescriptionNode()
                .setName("source")
                .setNodeType((byte) 1)
                .setSourceTopics(List.of("orders"));
        StreamsGroupTopologyDescriptionUpdateRequestData update = new StreamsGroupTopologyDescriptionUpdateRequestData()
                .setGroupId(groupId)
                .setMemberId("a")
                .setTopologyDescription(new TopologyDescription()
                        .setSubtopologies(List.of(new TopologyDescriptionSubtopology()
                                .setSubtopologyId("0")
                                .setNodes(List.of(source)))));
        untilAccepted(
                update,
                () -> gateway.call(
                                ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                                0,
                                update,
                                StreamsGroupTopologyDescriptionUpdateResponseData.class)
                        .errorCode());
    }

    private void configure(String groupId, Map<String, String> configs) {
        IncrementalAlterConfigsRequestData.AlterConfigsResource group =
                new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType(ConfigResource.Type.GROUP.id())
                        .setResourceName(groupId);
        configs.forEach((name, value) -> group.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(name)
                        .setValue(value)));
        IncrementalAlterConfigsRequestData alter = new IncrementalAlterConfigsRequestData();
        alter.resources().add(group);
        untilAccepted(
                alter,
                () -> gateway.call(
                                ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1, alter, IncrementalAlterConfigsResponseData.class)
                        .responses()
                        .get(0)
                        .errorCode());
    }

    private void deleteTopic(String topic) {
        DeleteTopicsRequestData delete =
                new DeleteTopicsRequestData().setTopicNames(List.of(topic)).setTimeoutMs(TIMEOUT_MILLIS);
        untilAccepted(
                delete,
                () -> gateway.call(ApiKeys.DELETE_TOPICS, 5, delete, DeleteTopicsResponseData.class)
                        .responses()
                        .find(topic)
                        .errorCode());
    }

    /** A static classic member joins alone, and takes so many partitions. */
    private void joinClassic(String groupId, int partitions) {
        Assignment assignment = new Assignment(IntStream.range(0, partitions)
                .mapToObj(number -> new TopicPartition("orders", number))
                .toList());
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId(groupId)
                .setGroupInstanceId("classic")
                .setProtocolType("consumer")
                .setSessionTimeoutMs(TIMEOUT_MILLIS)
                .setRebalanceTimeoutMs(TIMEOUT_MILLIS);
        join.protocols()
                .add(new JoinGroupRequestData.JoinGroupRequestProtocol()
                        .setName("range")
                        .setMetadata(Utils.toArray(
                                ConsumerProtocol.serializeSubscription(new Subscription(List.of("orders"))))));
        JoinGroupResponseData joined = gateway.call(ApiKeys.JOIN_GROUP, 5, join, JoinGroupResponseData.class);
        SyncGroupRequestData sync = new SyncGroupRequestData()
                .setGroupId(groupId)
                .setGroupInstanceId("classic")
                .setMemberId(joined.memberId())
                .setGenerationId(joined.generationId())
                .setAssignments(List.of(new SyncGroupRequestData.SyncGroupRequestAssignment()
                        .setMemberId(joined.memberId())
                        .setAssignment(Utils.toArray(ConsumerProtocol.serializeAssignment(assignment)))));
        untilAccepted(
                joined,
                () -> gateway.call(ApiKeys.SYNC_GROUP, 3, sync, SyncGroupResponseData.class)
                        .errorCode());
    }
}
