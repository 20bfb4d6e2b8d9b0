package io.muster.cluster.simulation.clients;

import io.muster.cluster.simulation.broker.SimulatedTopics;
import io.muster.core.message.CommitCommand.TopicPartition;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.utils.Utils;

/** The bytes of the consumer protocol, and the assignor of a classic group's leader. */
final class CooperativeAssignment {
    private static final short VERSION = 1;

    private CooperativeAssignment() {}

    static byte[] subscription(Set<TopicPartition> owned) {
        return Utils.toArray(ConsumerProtocol.serializeSubscription(
                new Subscription(SimulatedTopics.LASTING, null, toKafka(owned)), VERSION));
    }

    static Set<TopicPartition> read(byte[] assignment) {
        return assignment.length == 0
                ? Set.of()
                : fromKafka(ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(assignment))
                        .partitions());
    }

    static byte[] write(Set<TopicPartition> assigned) {
        return Utils.toArray(ConsumerProtocol.serializeAssignment(new Assignment(toKafka(assigned)), VERSION));
    }

    /** Round robin, by member id. A partition that another member still owns goes to nobody. */
    static Map<String, Set<TopicPartition>> assign(
            List<JoinGroupResponseMember> members, Set<TopicPartition> partitions) {
        Map<String, Set<TopicPartition>> owned = new TreeMap<>();
        for (JoinGroupResponseMember member : members) {
            Subscription subscription = ConsumerProtocol.deserializeSubscription(ByteBuffer.wrap(member.metadata()));
            if (!subscription.topics().isEmpty()) {
                owned.put(member.memberId(), fromKafka(subscription.ownedPartitions()));
            }
        }
        List<String> ids = List.copyOf(owned.keySet());
        Map<String, Set<TopicPartition>> assigned = new TreeMap<>();
        int next = 0;
        for (TopicPartition partition : new TreeSet<>(partitions)) {
            String target = ids.get(next++ % ids.size());
            if (owned.get(target).contains(partition)
                    || owned.values().stream().noneMatch(other -> other.contains(partition))) {
                assigned.computeIfAbsent(target, id -> new TreeSet<>()).add(partition);
            }
        }
        return assigned;
    }

    private static List<org.apache.kafka.common.TopicPartition> toKafka(Set<TopicPartition> partitions) {
        return partitions.stream()
                .map(each -> new org.apache.kafka.common.TopicPartition(each.topic(), each.partition()))
                .toList();
    }

    private static Set<TopicPartition> fromKafka(List<org.apache.kafka.common.TopicPartition> partitions) {
        return partitions.stream()
                .map(each -> new TopicPartition(each.topic(), each.partition()))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
