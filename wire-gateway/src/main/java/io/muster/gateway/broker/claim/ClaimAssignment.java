package io.muster.gateway.broker.claim;

import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimSubscription;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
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
 * @param topicsChecksum of the subscription with which this generation began. The broker goes by that one, although it shows the metadata of
 *     the latest replacement
 */
record ClaimAssignment(
        SortedMap<String, Integer> partitionCounts, ClaimIdentity author, int firstGeneration, long topicsChecksum) {
    /** Versions 0 and 1 have the same fields. Only the user data of 1 has a checksum, which releases before feature level 9 cannot read. */
    private static final short VERSION_WITH_CHECKSUM = 1;

    private static final long NO_CHECKSUM = -1;

    ClaimAssignment(
            SortedMap<String, Integer> partitionCounts,
            ClaimIdentity author,
            int firstGeneration,
            ClaimSubscription subscription) {
        this(partitionCounts, author, firstGeneration, checksumOf(subscription));
    }

    ClaimAssignment heldSince(int generation) {
        return new ClaimAssignment(partitionCounts, author, generation, topicsChecksum);
    }

    /** Whether the generation began with this subscription. */
    boolean isFor(ClaimSubscription subscription) {
        return topicsChecksum == checksumOf(subscription);
    }

    private static long checksumOf(ClaimSubscription subscription) {
        CRC32 checksum = new CRC32();
        checksum.update(String.join(",", subscription.topics()).getBytes(StandardCharsets.UTF_8));
        return subscription.all() ? NO_CHECKSUM : checksum.getValue();
    }

    byte[] toBytes() {
        boolean hasChecksum = topicsChecksum != NO_CHECKSUM;
        byte[] memberId = author.memberId().getBytes(StandardCharsets.UTF_8);
        ByteBuffer userData = ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES + memberId.length)
                .putInt(firstGeneration)
                .putInt(author.generation());
        if (hasChecksum) {
            userData.putLong(topicsChecksum);
        }
        ConsumerProtocolAssignment assignment = new ConsumerProtocolAssignment()
                .setUserData(userData.put(memberId).flip());
        for (Map.Entry<String, Integer> topic : partitionCounts.entrySet()) {
            assignment
                    .assignedPartitions()
                    .add(new ConsumerProtocolAssignment.TopicPartition()
                            .setTopic(topic.getKey())
                            .setPartitions(
                                    IntStream.range(0, topic.getValue()).boxed().toList()));
        }
        return Utils.toArray(ConsumerProtocol.serializeAssignment(assignment, hasChecksum ? VERSION_WITH_CHECKSUM : 0));
    }

    /** Empty if the bytes are none of these: a claim that 0.2 left at the brokers has none, and a broker shows no assignment during a rebalance. */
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
            long checksum =
                    ByteBuffer.wrap(bytes).getShort() == VERSION_WITH_CHECKSUM ? userData.getLong() : NO_CHECKSUM;
            ClaimIdentity author = new ClaimIdentity(Utils.utf8(userData), generation);
            SortedMap<String, Integer> counts = new TreeMap<>();
            assignment
                    .assignedPartitions()
                    .forEach(topic ->
                            counts.put(topic.topic(), topic.partitions().size()));
            return Optional.of(new ClaimAssignment(counts, author, firstGeneration, checksum));
        } catch (RuntimeException malformed) {
            // Kafka's parser throws plain RuntimeExceptions too.
            return Optional.empty();
        }
    }
}
