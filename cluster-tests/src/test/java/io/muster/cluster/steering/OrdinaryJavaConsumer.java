package io.muster.cluster.steering;

import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.PollLoop;
import io.muster.cluster.steering.AccountedTopic.Place;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs on a thread of its own. Without automatic commits, it commits after each record. */
final class OrdinaryJavaConsumer implements OrdinaryConsumer {
    private static final Logger LOG = LoggerFactory.getLogger(OrdinaryJavaConsumer.class);

    private final Queue<Place> handled = new ConcurrentLinkedQueue<>();
    private final AtomicInteger poisonings = new AtomicInteger();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final PollLoop loop;

    OrdinaryJavaConsumer(String topic, Map<String, Object> config) {
        boolean commits = "false".equals(config.get("enable.auto.commit"));
        loop = PollLoop.startRestarting(
                topic,
                ClientSettings.of(config)::newConsumer,
                consumer -> consumer.subscribe(List.of(topic)),
                consumer -> poll(consumer, commits));
    }

    /** Returns false if the application crashes. */
    private boolean poll(KafkaConsumer<String, String> consumer, boolean commits) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(200))) {
            if (!handle(record)) {
                return false;
            }
            if (commits) {
                commit(consumer, record);
            }
        }
        return true;
    }

    private boolean handle(ConsumerRecord<String, String> record) {
        if (record.value().equals(CRASH) || record.value().equals(HANG)) {
            poisonings.incrementAndGet();
            if (record.value().equals(CRASH) || !released.join()) {
                return false;
            }
        }
        handled.add(new Place(record.partition(), record.offset()));
        return true;
    }

    private static void commit(KafkaConsumer<String, String> consumer, ConsumerRecord<String, String> record) {
        try {
            consumer.commitSync(Map.of(
                    new TopicPartition(record.topic(), record.partition()),
                    new OffsetAndMetadata(record.offset() + 1)));
        } catch (CommitFailedException e) {
            LOG.info("a commit of {} was refused", record.topic(), e);
        }
    }

    @Override
    public List<Place> handled() {
        loop.assertNotFailed();
        return List.copyOf(handled);
    }

    @Override
    public int poisonings() {
        return poisonings.get();
    }

    @Override
    public void release() {
        released.complete(true);
    }

    @Override
    public void close() {
        loop.stop();
        released.complete(false);
        loop.close();
    }
}
