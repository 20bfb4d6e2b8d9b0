package io.muster.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.PollLoop;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private final List<TopicPartition> lost = new CopyOnWriteArrayList<>();
    private final PollLoop loop;

    private JavaReader(MigratingGroup group, ClientSettings settings) {
        this.consumer = settings.newConsumer();
        this.loop = PollLoop.start(
                "reader-" + group.id(),
                () -> consumer,
                own -> own.subscribe(List.of(group.topic()), new Listener(group)),
                own -> pollUntilCommitted(group));
    }

    /** @param settings over the defaults; {@code {place}} in a value stands for the member's place */
    static Kind with(Map<String, String> settings) {
        return (group, place) -> {
            Map<String, String> placed = new HashMap<>(settings);
            placed.replaceAll((key, value) -> value.replace("{place}", Integer.toString(place)));
            return new JavaReader(
                    group,
                    ClientSettings.at(group.bootstrap())
                            .with("group.id", group.id())
                            .fromEarliest()
                            .withoutAutoCommit()
                            .with("max.poll.records", "100000")
                            .with("fetch.min.bytes", "100000")
                            .with("fetch.max.wait.ms", "250")
                            .withAll(placed));
        };
    }

    @Override
    public void assertWell() {
        loop.assertNotFailed();
        assertThat(lost).as("lost partitions").isEmpty();
    }

    @Override
    public void close() {
        loop.close();
    }

    private void pollUntilCommitted(MigratingGroup group) {
        do {
            consumer.poll(POLL).forEach(record -> group.read().add(this, record.partition(), record.offset()));
        } while (!commit(group));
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
