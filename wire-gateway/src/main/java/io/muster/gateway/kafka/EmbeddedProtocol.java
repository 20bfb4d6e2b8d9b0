package io.muster.gateway.kafka;

import io.muster.core.ClassicProfile;
import io.muster.core.ClassicSubscription;
import io.muster.core.Partitions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.message.ConsumerProtocolSubscription;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.protocol.types.SchemaException;
import org.apache.kafka.common.utils.Utils;

/** Reads and writes the bytes that classic consumers exchange inside JoinGroup and SyncGroup. */
public final class EmbeddedProtocol {
    private EmbeddedProtocol() {}

    /** @param hasUserData whether a custom assignor has added data, which a consumer group would lose */
    public record Assignment(Partitions<String> partitions, boolean hasUserData) {}

    /**
     * The subscription under the member's first protocol. One that cannot be read has no topics and a negative version. Version 0 of
     * JoinGroup has no rebalance timeout, and the session timeout stands for it.
     */
    public static ClassicSubscription subscription(JoinGroupRequestData join) {
        List<String> protocols =
                join.protocols().stream().map(protocol -> protocol.name()).toList();
        byte[] metadata = protocols.isEmpty()
                ? new byte[0]
                : join.protocols().iterator().next().metadata();
        int rebalanceTimeoutMillis =
                join.rebalanceTimeoutMs() < 0 ? join.sessionTimeoutMs() : join.rebalanceTimeoutMs();
        return subscription(
                metadata, new ClassicProfile(join.sessionTimeoutMs(), protocols, -1), rebalanceTimeoutMillis);
    }

    /** The subscription in these bytes, with the session timeout and protocols of {@code known}; a negative version if there is none. */
    public static ClassicSubscription subscription(byte[] metadata, ClassicProfile known, int rebalanceTimeoutMillis) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(metadata);
            short version = ConsumerProtocol.deserializeVersion(bytes);
            ConsumerProtocolSubscription read =
                    ConsumerProtocol.deserializeConsumerProtocolSubscription(bytes, version);
            Map<String, List<Integer>> owned = new TreeMap<>();
            read.ownedPartitions().forEach(topic -> add(owned, topic.topic(), topic.partitions()));
            return new ClassicSubscription(
                    new ClassicProfile(known.sessionTimeoutMillis(), known.protocols(), version),
                    rebalanceTimeoutMillis,
                    read.topics(),
                    read.rackId() == null || read.rackId().isEmpty() ? null : read.rackId(),
                    Partitions.copyOf(owned));
        } catch (SchemaException malformed) {
            ClassicProfile unread = new ClassicProfile(known.sessionTimeoutMillis(), known.protocols(), -1);
            return new ClassicSubscription(unread, rebalanceTimeoutMillis, List.of(), null, Partitions.none());
        }
    }

    /** Empty if the bytes are malformed. No bytes at all stand for no partitions. */
    public static Optional<Assignment> assignment(byte[] bytes) {
        if (bytes.length == 0) {
            return Optional.of(new Assignment(Partitions.none(), false));
        }
        try {
            ConsumerProtocolAssignment read =
                    ConsumerProtocol.deserializeConsumerProtocolAssignment(ByteBuffer.wrap(bytes));
            Map<String, List<Integer>> assigned = new TreeMap<>();
            read.assignedPartitions().forEach(topic -> add(assigned, topic.topic(), topic.partitions()));
            boolean hasUserData = read.userData() != null && read.userData().hasRemaining();
            return Optional.of(new Assignment(Partitions.copyOf(assigned), hasUserData));
        } catch (SchemaException malformed) {
            return Optional.empty();
        }
    }

    /** @param version of the member's subscription, 0 or more; the newest known one is used for a higher one */
    public static byte[] bytesOf(Partitions<String> assigned, int version) {
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment();
        assigned.byKey()
                .forEach((topic, numbers) -> assignment
                        .assignedPartitions()
                        .add(new ConsumerProtocolAssignment.TopicPartition()
                                .setTopic(topic)
                                .setPartitions(List.copyOf(numbers))));
        return Utils.toArray(ConsumerProtocol.serializeAssignment(assignment, (short) version));
    }

    private static void add(Map<String, List<Integer>> all, String topic, List<Integer> partitions) {
        partitions.stream()
                .filter(partition -> partition >= 0)
                .forEach(all.computeIfAbsent(topic, none -> new ArrayList<>())::add);
    }
}
