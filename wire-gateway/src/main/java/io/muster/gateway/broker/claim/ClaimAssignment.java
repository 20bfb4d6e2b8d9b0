package io.muster.gateway.broker.claim;

import io.muster.core.value.ClaimIdentity;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.ConsumerProtocolAssignment;
import org.apache.kafka.common.utils.Utils;

/**
 * The assignment of Muster's member: a valid one of the consumer protocol, for the tools that ask the brokers. Its user data has the
 * other components, and Kafka 4 converts no group with user data.
 *
 * @param partitionCounts by topic
 * @param author the identity that synced it, which makes every assignment differ from the one before
 * @param firstGeneration the claim has not left the group between this generation and the author's
 */
record ClaimAssignment(SortedMap<String, Integer> partitionCounts, ClaimIdentity author, int firstGeneration) {
    private static final short VERSION = 0;

    byte[] toBytes() {
        byte[] memberId = author.memberId().getBytes(StandardCharsets.UTF_8);
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment()
                .setUserData(ByteBuffer.allocate(2 * Integer.BYTES + memberId.length)
                        .putInt(firstGeneration)
                        .putInt(author.generation())
                        .put(memberId)
                        .flip());
        for (Map.Entry<String, Integer> topic : partitionCounts.entrySet()) {
            assignment
                    .assignedPartitions()
                    .add(new ConsumerProtocolAssignment.TopicPartition()
                            .setTopic(topic.getKey())
                            .setPartitions(
                                    IntStream.range(0, topic.getValue()).boxed().toList()));
        }
        return Utils.toArray(ConsumerProtocol.serializeAssignment(assignment, VERSION));
    }

    /** Empty if the bytes are none of these: an older release assigns nothing, and a broker shows no assignment during a rebalance. */
    static Optional<ClaimAssignment> parse(byte[] bytes) {
        try {
            ConsumerProtocolAssignment assignment =
                    ConsumerProtocol.deserializeConsumerProtocolAssignment(ByteBuffer.wrap(bytes));
            ByteBuffer userData = assignment.userData();
            if (userData == null) {
                return Optional.empty();
            }
            int firstGeneration = userData.getInt();
            int generation = userData.getInt();
            ClaimIdentity author = new ClaimIdentity(Utils.utf8(userData), generation);
            SortedMap<String, Integer> counts = new TreeMap<>();
            assignment
                    .assignedPartitions()
                    .forEach(topic ->
                            counts.put(topic.topic(), topic.partitions().size()));
            return Optional.of(new ClaimAssignment(counts, author, firstGeneration));
        } catch (RuntimeException malformed) {
            // Kafka's parser throws plain RuntimeExceptions too.
            return Optional.empty();
        }
    }
}
