package io.muster.cluster.migration;

import static org.awaitility.Awaitility.await;

import io.muster.cluster.kit.ClientSettings;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Writes to the {@link #PARTITIONS} partitions of a topic in turn, directly on the brokers. */
final class SteadyWriter implements AutoCloseable {
    static final int PARTITIONS = 6;

    private final String topic;
    private final int recordsPerTick;
    private final KafkaProducer<String, String> producer;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final AtomicLong acknowledged = new AtomicLong();
    private int next;

    /** Writes 2,000 records a second. */
    SteadyWriter(String brokers, String topic) {
        this(brokers, topic, 200, Duration.ofMillis(100));
    }

    SteadyWriter(String brokers, String topic, int recordsPerTick, Duration tick) {
        this.topic = topic;
        this.recordsPerTick = recordsPerTick;
        this.producer = ClientSettings.at(brokers).with("max.in.flight.requests.per.connection", "1").newProducer();
        var unused = thread.scheduleAtFixedRate(this::write, 0, tick.toMillis(), TimeUnit.MILLISECONDS);
    }

    String topic() {
        return topic;
    }

    /** Stops writing; returns how many records the topic has. */
    long finish() {
        thread.shutdown();
        await().atMost(Duration.ofMinutes(1)).until(thread::isTerminated);
        producer.flush();
        return acknowledged.get();
    }

    private void write() {
        for (int i = 0; i < recordsPerTick; i++) {
            var unused = producer.send(
                    new ProducerRecord<>(topic, next++ % PARTITIONS, "", ""),
                    (written, failure) -> acknowledged.addAndGet(failure == null ? 1 : 0));
        }
    }

    @Override
    public void close() {
        finish();
        producer.close();
    }
}
