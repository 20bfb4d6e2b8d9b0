package io.muster.cluster.steering;

import io.muster.cluster.kit.ClientSettings;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;

/** Reads every commit that the brokers have stored, from their own topic. */
final class CommittedOffsets {
    /** A commit of a lower offset than the one before it. */
    record StepBack(String groupId, TopicPartition partition, long to) {}

    private final Map<List<Object>, Long> last = new HashMap<>();
    private final List<StepBack> stepsBack = new ArrayList<>();

    private CommittedOffsets() {}

    /** Only of these groups, because other tests reset theirs at the same brokers. */
    static List<StepBack> stepsBack(String brokers, List<String> groupIds) {
        CommittedOffsets offsets = new CommittedOffsets();
        try (var consumer = ClientSettings.at(brokers)
                .with("isolation.level", "read_committed")
                .newConsumer(new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(Topic.GROUP_METADATA_TOPIC_NAME).stream()
                    .map(each -> new TopicPartition(each.topic(), each.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
                consumer.poll(Duration.ofMillis(100)).forEach(offsets::add);
            }
        }
        return offsets.stepsBack.stream()
                .filter(each -> groupIds.contains(each.groupId()))
                .toList();
    }

    private void add(ConsumerRecord<byte[], byte[]> record) {
        ByteBuffer keyBytes = ByteBuffer.wrap(record.key());
        if (keyBytes.getShort() != new OffsetCommitKey().apiKey() || record.value() == null) {
            return;
        }
        OffsetCommitKey key = new OffsetCommitKey(new ByteBufferAccessor(keyBytes), (short) 0);
        ByteBuffer valueBytes = ByteBuffer.wrap(record.value());
        short version = valueBytes.getShort();
        long offset = new OffsetCommitValue(new ByteBufferAccessor(valueBytes), version).offset();
        TopicPartition partition = new TopicPartition(key.topic(), key.partition());
        Long before = last.put(List.of(key.group(), partition), offset);
        if (before != null && offset < before) {
            stepsBack.add(new StepBack(key.group(), partition, offset));
        }
    }
}
