package io.muster.cluster.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** Holds Muster's endpoints for interactive queries to the rules in docs/reference/streams.md, which are not Kafka's. */
final class ListedHosts {
    private static final int AWAY = -2;

    private final RandomTarget target;
    private final RandomTopology topology;
    private int epoch;
    private JsonNode hosts = RandomTarget.NODES.arrayNode();

    ListedHosts(RandomTarget target, RandomTopology topology) {
        this.target = target;
        this.topology = topology;
    }

    /** @param group as described after the heartbeat was accepted */
    void check(JsonNode heartbeat, JsonNode answer, JsonNode group) {
        String where = "%s, answered by %s, in %s".formatted(heartbeat, answer, group);
        int newEpoch = answer.path("endpointInformationEpoch").asInt();
        JsonNode sent = answer.path("partitionsByUserEndpoint");
        assertThat(sent.isArray())
                .as("the hosts are sent to a member that lacks their epoch: %s", where)
                .isEqualTo(
                        newEpoch != heartbeat.path("endpointInformationEpoch").asInt());
        JsonNode newHosts = sent.isArray() ? sent : hosts;
        boolean mayBeNewGroup = heartbeat.path("memberEpoch").asInt() == 0
                && group.path("members").size() == 1;
        if (!mayBeNewGroup) {
            assertThat(newEpoch)
                    .as("the epoch rises when the hosts change from %s: %s", hosts, where)
                    .isEqualTo(newHosts.equals(hosts) ? epoch : epoch + 1);
        }
        epoch = newEpoch;
        hosts = newHosts;
        checkHosts(group, where);
        checkTopicsAreWhole(group, where);
    }

    private void checkHosts(JsonNode group, String where) {
        Set<JsonNode> endpoints = new HashSet<>(group.path("members").findValues("userEndpoint"));
        endpoints.removeIf(JsonNode::isNull);
        assertThat(hosts.findValues("userEndpoint"))
                .as("each host once: %s", where)
                .containsExactlyInAnyOrderElementsOf(endpoints);
        for (JsonNode host : hosts) {
            Set<TopicPartition> active = new HashSet<>();
            Set<TopicPartition> copies = new HashSet<>();
            for (JsonNode member : group.path("members")) {
                if (member.path("userEndpoint").equals(host.path("userEndpoint"))) {
                    active.addAll(sources(member.at("/assignment/activeTasks")));
                    if (member.path("memberEpoch").asInt() != AWAY) {
                        copies.addAll(sources(member.at("/assignment/standbyTasks")));
                        copies.addAll(sources(member.at("/assignment/warmupTasks")));
                    }
                }
            }
            assertThat(partitions(host.path("activePartitions")))
                    .as("active partitions: %s", where)
                    .containsAll(active);
            assertThat(partitions(host.path("standbyPartitions")))
                    .as("standby partitions: %s", where)
                    .containsExactlyInAnyOrderElementsOf(copies);
        }
    }

    /** A listed topic has each of its partitions once, also those that no host reads. */
    private void checkTopicsAreWhole(JsonNode group, String where) {
        Map<String, List<Integer>> listed = new TreeMap<>();
        hosts.forEach(host -> partitions(host.path("activePartitions"))
                .forEach(each -> listed.computeIfAbsent(each.topic(), topic -> new ArrayList<>())
                        .add(each.partition())));
        List<TopicPartition> read = new ArrayList<>();
        group.findValues("activeTasks").forEach(tasks -> read.addAll(sources(tasks)));
        listed.forEach((topic, numbers) -> {
            int count = read.stream()
                    .filter(each -> each.topic().equals(topic))
                    .mapToInt(each -> each.partition() + 1)
                    .reduce(numbers.size(), Math::max);
            assertThat(numbers)
                    .as("partitions of %s: %s", topic, where)
                    .containsExactlyInAnyOrderElementsOf(
                            IntStream.range(0, count).boxed().toList());
        });
    }

    private List<TopicPartition> sources(JsonNode tasks) {
        List<TopicPartition> sources = new ArrayList<>();
        for (JsonNode each : tasks) {
            topology.lastingSource(each.path("subtopologyId").asText())
                    .ifPresent(topic -> each.path("partitions")
                            .forEach(number -> sources.add(new TopicPartition(target.unique(topic), number.asInt()))));
        }
        return sources;
    }

    private static List<TopicPartition> partitions(JsonNode topics) {
        List<TopicPartition> partitions = new ArrayList<>();
        for (JsonNode each : topics) {
            each.path("partitions")
                    .forEach(number ->
                            partitions.add(new TopicPartition(each.path("topic").asText(), number.asInt())));
        }
        return partitions;
    }
}
