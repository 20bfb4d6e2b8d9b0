package io.muster.cluster.kit;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;

/** One ordinary consumer on a thread of its own, which commits after every poll. */
public final class ConsumingMember implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);

    private final KafkaConsumer<String, String> consumer;
    private final ConcurrentMap<String, Integer> seen;
    private final AtomicInteger timesLost = new AtomicInteger();
    private final AtomicInteger timesLate = new AtomicInteger();
    private final String name;
    private final PollLoop loop;
    private final ThreadFailure failure = new ThreadFailure();
    private volatile int partitions;
    private volatile boolean mayBeFenced;

    /**
     * Begins to consume.
     *
     * @param seen counts how often each record came
     */
    public ConsumingMember(String bootstrap, String group, String topic, ConcurrentMap<String, Integer> seen) {
        this(Map.of("bootstrap.servers", bootstrap), group, topic, seen);
    }

    /**
     * Begins to consume.
     *
     * @param client how it finds the brokers and says who it is
     */
    public ConsumingMember(
            Map<String, String> client, String group, String topic, ConcurrentMap<String, Integer> seen) {
        this.seen = seen;
        this.consumer = ClientSettings.of(client)
                .inGroup(group, client.getOrDefault("group.protocol", "consumer"))
                .fromEarliest()
                .withoutAutoCommit()
                .newConsumer();
        this.name = "consumer-" + group;
        this.loop = PollLoop.start(
                        name, () -> consumer, own -> own.subscribe(List.of(topic), new Losses()), own -> poll())
                .catching(WakeupException.class, fromClose -> {})
                .catching(Throwable.class, failure::set);
    }

    /** From now on a commit that is refused because it is no member any more does not end it. */
    public ConsumingMember expectingToBeFenced() {
        mayBeFenced = true;
        return this;
    }

    /** How often the coordinator told it that it is no member any more. */
    public int timesLost() {
        return timesLost.get();
    }

    /** How many commits were not answered in time; the next one makes up for them. */
    int timesLate() {
        return timesLate.get();
    }

    public int partitions() {
        return partitions;
    }

    /** What ended it before it was closed; null while it is well. */
    public @Nullable Throwable failure() {
        return failure.get();
    }

    /** Waits for an end that the test has brought about. */
    public Throwable awaitFailure() {
        return failure.expect();
    }

    private void poll() {
        consumer.poll(POLL).forEach(record -> seen.merge(record.value(), 1, Integer::sum));
        commit();
        partitions = consumer.assignment().size();
    }

    private void commit() {
        try {
            consumer.commitSync();
        } catch (TimeoutException e) {
            timesLate.incrementAndGet();
        } catch (CommitFailedException e) {
            if (!mayBeFenced) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        loop.stop();
        consumer.wakeup();
        loop.close();
        failure.assertNone(name);
    }

    private final class Losses implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> revoked) {}

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> assigned) {}

        @Override
        public void onPartitionsLost(Collection<TopicPartition> lost) {
            timesLost.incrementAndGet();
        }
    }
}
