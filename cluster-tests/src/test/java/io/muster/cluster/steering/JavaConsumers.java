package io.muster.cluster.steering;

import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.PollLoop;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;

/** Two Java consumers that commit automatically. One that meets the poison record stays before it, and goes on with its other partitions. */
final class JavaConsumers implements Application, ConsumerRebalanceListener {
    /** The handler of a record with this value returns only when the application ends. */
    static final String HANG = "hang";

    private final String groupId;
    private final Queue<Processed> processed = new ConcurrentLinkedQueue<>();
    private final Queue<TopicPartition> revoked = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final List<PollLoop> members;
    private volatile boolean poisoned;
    private volatile boolean hanging;

    JavaConsumers(String bootstrap, String groupId) {
        this.groupId = groupId;
        ClientSettings settings = ClientSettings.at(bootstrap)
                .inGroup(groupId, "consumer")
                .fromEarliest()
                .with("auto.commit.interval.ms", 200);
        this.members = IntStream.range(0, 2)
                .mapToObj(number -> PollLoop.start(
                        groupId + "-" + number,
                        settings::newConsumer,
                        consumer -> consumer.subscribe(Traffic.TOPICS, this),
                        this::poll))
                .toList();
    }

    private void poll(KafkaConsumer<String, String> consumer) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
        records.partitions().forEach(partition -> process(consumer, partition, records.records(partition)));
    }

    private void process(
            KafkaConsumer<String, String> consumer,
            TopicPartition partition,
            List<ConsumerRecord<String, String>> records) {
        for (ConsumerRecord<String, String> record : records) {
            if (record.value().equals(Traffic.POISON)) {
                consumer.seek(partition, record.offset());
                consumer.pause(List.of(partition));
                poisoned = true;
                return;
            }
            if (record.value().equals(HANG)) {
                hanging = true;
                closed.join();
            }
            processed.add(new Processed(partition, record.offset(), System.nanoTime()));
        }
    }

    boolean isHanging() {
        return hanging;
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        revoked.addAll(partitions);
    }

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

    @Override
    public String groupId() {
        return groupId;
    }

    @Override
    public List<Processed> processed() {
        members.forEach(PollLoop::assertNotFailed);
        return List.copyOf(processed);
    }

    @Override
    public boolean isPoisoned() {
        return poisoned;
    }

    @Override
    public List<TopicPartition> revoked() {
        return List.copyOf(revoked);
    }

    @Override
    public void close() {
        members.forEach(PollLoop::stop);
        closed.complete(true);
        members.forEach(PollLoop::close);
    }
}
