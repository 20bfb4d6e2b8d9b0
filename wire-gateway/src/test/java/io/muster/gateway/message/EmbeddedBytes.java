package io.muster.gateway.message;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;

/** Subscriptions and assignments of the topic {@code t}, as the Java consumer writes them. */
public final class EmbeddedBytes {
    private EmbeddedBytes() {}

    /** From rack {@code r}. */
    public static byte[] subscription(int version, Integer... owned) {
        Subscription subscription = new Subscription(List.of("t"), null, partitions(owned), 1, Optional.of("r"));
        return Utils.toArray(ConsumerProtocol.serializeSubscription(subscription, (short) version));
    }

    /** @param userDataBytes how much a custom assignor has added */
    public static byte[] assignment(int userDataBytes, Integer... assigned) {
        return Utils.toArray(ConsumerProtocol.serializeAssignment(
                new Assignment(partitions(assigned), ByteBuffer.allocate(userDataBytes))));
    }

    private static List<TopicPartition> partitions(Integer... numbers) {
        return Stream.of(numbers).map(number -> new TopicPartition("t", number)).toList();
    }
}
