package io.muster.cluster.direct;

import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.kit.PollLoop;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** A consumer with automatic commits and {@code auto.offset.reset=latest}, as both clients have by default. */
interface DefaultConsumer extends AutoCloseable {
    /** Each as its partition and offset, with a blank between them. */
    List<String> read();

    /** How many partitions it has lost with a session. */
    int lost();

    /** The errors that have ended it. */
    List<String> failures();

    /** Commits and leaves the group, unless it has failed. */
    @Override
    void close();

    record OnLibrdkafka(Librdkafka client) implements DefaultConsumer {
        /**
         * At a coordinator without the API, a heartbeat that was built before ApiVersions was answered is fatal. A later one is never sent,
         * and librdkafka waits for its response for good, also in close(). Only its debug log says so.
         */
        private static final String STUCK = "ConsumerGroupHeartbeatRequest not supported by broker";

        static OnLibrdkafka start(String topic, Map<String, Object> config) {
            Map<String, Object> logging = new HashMap<>(config);
            logging.put("debug", "cgrp");
            return new OnLibrdkafka(Librdkafka.ordinary(topic, logging));
        }

        @Override
        public List<String> read() {
            return details(Librdkafka.Kind.READ);
        }

        @Override
        public int lost() {
            return details(Librdkafka.Kind.LOST).size();
        }

        @Override
        public List<String> failures() {
            if (client.log().contains(STUCK)) {
                return List.of(STUCK);
            }
            return details(Librdkafka.Kind.ERROR).stream()
                    .filter(error -> error.startsWith("_FATAL"))
                    .toList();
        }

        private List<String> details(Librdkafka.Kind kind) {
            return client.events(kind).stream().map(Librdkafka.Event::detail).toList();
        }

        @Override
        public void close() {
            if (failures().isEmpty()) {
                client.stop();
            } else {
                client.close();
            }
        }
    }

    final class OnJava implements DefaultConsumer, ConsumerRebalanceListener {
        private final Queue<String> read = new ConcurrentLinkedQueue<>();
        private final List<String> failures = new CopyOnWriteArrayList<>();
        private final AtomicInteger lost = new AtomicInteger();
        private final PollLoop loop;

        OnJava(String topic, Map<String, Object> config) {
            loop = PollLoop.start(
                            topic,
                            ClientSettings.of(config)::newConsumer,
                            consumer -> consumer.subscribe(List.of(topic), this),
                            consumer -> consumer.poll(Duration.ofMillis(200))
                                    .forEach(each -> read.add(each.partition() + " " + each.offset())))
                    .catching(KafkaException.class, e -> failures.add(e.toString()));
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            lost.addAndGet(partitions.size());
        }

        @Override
        public List<String> read() {
            return List.copyOf(read);
        }

        @Override
        public int lost() {
            return lost.get();
        }

        @Override
        public List<String> failures() {
            return List.copyOf(failures);
        }

        @Override
        public void close() {
            loop.close();
        }
    }
}
