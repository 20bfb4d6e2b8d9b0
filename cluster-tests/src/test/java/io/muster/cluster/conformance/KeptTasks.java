package io.muster.cluster.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiMessageType;

/**
 * Whenever a Streams member has a new epoch, it commits each task that it has kept under the epoch at which it got it. Kafka and Muster
 * must both accept that (KIP-1251), whichever tasks they have chosen for it.
 */
final class KeptTasks {
    private static final int OFFSET_COMMIT_BY_NAME = 9;

    /** @param since the epoch at which the member was first seen with each partition */
    private record Seen(int epoch, Map<TopicPartition, Integer> since) {}

    private final RandomTarget target;
    private final RandomTopology topology;
    private Map<String, Seen> members = Map.of();

    KeptTasks(RandomTarget target, RandomTopology topology) {
        this.target = target;
        this.topology = topology;
    }

    /** @param group as described after each step */
    void commitUnderOldEpochs(JsonNode group) throws IOException {
        Map<String, Seen> next = new HashMap<>();
        for (JsonNode member : group.path("members")) {
            String id = member.path("memberId").asText();
            int epoch = member.path("memberEpoch").asInt();
            if (epoch <= 0) {
                continue;
            }
            Seen before = members.getOrDefault(id, new Seen(epoch, Map.of()));
            Seen now = new Seen(epoch, since(member, epoch, before));
            next.put(id, now);
            for (Map.Entry<TopicPartition, Integer> kept : now.since().entrySet()) {
                if (epoch > before.epoch() && epoch > kept.getValue()) {
                    assertThat(commit(id, kept.getValue(), kept.getKey()))
                            .as(
                                    "the error of %s at epoch %d for %s, held since epoch %d",
                                    id, epoch, kept.getKey(), kept.getValue())
                            .isEqualTo("[0]");
                }
            }
        }
        members = next;
    }

    private Map<TopicPartition, Integer> since(JsonNode member, int epoch, Seen before) {
        Map<TopicPartition, Integer> since = new HashMap<>();
        for (JsonNode tasks : member.path("assignment").path("activeTasks")) {
            topology.lastingSource(tasks.path("subtopologyId").asText())
                    .ifPresent(topic -> tasks.path("partitions").forEach(number -> {
                        TopicPartition partition = new TopicPartition(target.unique(topic), number.asInt());
                        since.put(partition, before.since().getOrDefault(partition, epoch));
                    }));
        }
        return since;
    }

    private String commit(String memberId, int epoch, TopicPartition partition) throws IOException {
        ObjectNode body = RandomTarget.NODES.objectNode().put("groupId", target.unique("g"));
        body.put("memberId", memberId)
                .put("generationIdOrMemberEpoch", epoch)
                .putArray("topics")
                .addObject()
                .put("name", partition.topic())
                .putArray("partitions")
                .addObject()
                .put("partitionIndex", partition.partition())
                .put("committedOffset", 0)
                .put("committedMetadata", "");
        return GroupQuestions.errors(target.call(ApiMessageType.OFFSET_COMMIT, OFFSET_COMMIT_BY_NAME, body)
                .path("topics"));
    }
}
