package io.muster.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kit.ClientSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.slf4j.LoggerFactory;

/** A Java consumer on a thread of its own. It commits after each poll, and before it gives partitions up. */
final class JavaReader implements GroupReader {
    private static final Duration POLL = Duration.ofMillis(250);

    private final KafkaConsumer<String, String> consumer;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final List<TopicPartition> lost = new CopyOnWriteArrayList<>();
    private volatile boolean closing;

    private JavaReader(MigratingGroup group, Map<String, Object> config) {
        this.consumer = ClientSettings.of(config).newConsumer();
        new Thread(() -> consume(group), "reader-" + group.id()).start();
    }

    /** @param settings over the defaults; {@code {place}} in a value stands for the member's place */
    static Kind with(Map<String, String> settings) {
        return (group, place) -> {
            Map<String, Object> config = new HashMap<>(Map.of(
                    "bootstrap.servers", group.bootstrap(),
                    "group.id", group.id(),
                    "auto.offset.reset", "earliest",
                    "max.poll.records", "100000",
                    "fetch.min.bytes", "100000",
                    "fetch.max.wait.ms", "250",
                    "enable.auto.commit", "false"));
            settings.forEach((key, value) -> config.put(key, value.replace("{place}", Integer.toString(place))));
            return new JavaReader(group, config);
        };
    }

    @Override
    public void assertWell() {
        ended.getNow(null);
        assertThat(lost).as("lost partitions").isEmpty();
    }

    @Override
    public void close() {
        closing = true;
        ended.join();
    }

    private void consume(MigratingGroup group) {
        try (consumer) {
            consumer.subscribe(List.of(group.topic()), new Listener(group));
            boolean committed = true;
            while (!closing || !committed) {
                consumer.poll(POLL).forEach(record -> group.read().add(this, record.partition(), record.offset()));
                committed = commit(group);
            }
        } catch (RuntimeException | AssertionError e) {
            ended.completeExceptionally(e);
        }
        ended.complete(null);
    }

    /** A cooperative classic member cannot commit while it rejoins; its next commit makes up for that, and it does not close before. */
    private boolean commit(MigratingGroup group) {
        try {
            consumer.commitSync();
        } catch (RebalanceInProgressException e) {
            LoggerFactory.getLogger(JavaReader.class).debug("a commit is put off", e);
            return false;
        } catch (CommitFailedException e) {
            if (!group.commitsMayFail()) {
                throw e;
            }
        }
        return true;
    }

    private final class Listener implements ConsumerRebalanceListener {
        private final MigratingGroup group;

        Listener(MigratingGroup group) {
            this.group = group;
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            commit(group);
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}

        @Override
        public void onPartitionsLost(Collection<TopicPartition> partitions) {
            if (!group.commitsMayFail()) {
                lost.addAll(partitions);
            }
        }
    }
}
