package io.muster.cluster.soak;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.CopyApplication;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;

/**
 * Transactions of one record and one offset each, of which every other one is aborted on average. They stay open most of the
 * time, so a pause catches the EndTxn, and a late one would end a later transaction.
 */
final class Transactions {
    static final String GROUP = "soak-transactions";
    static final String TOPIC = "soak-transactions";

    private static final String ABORTED = "aborted-";
    private static final Duration OPEN = Duration.ofMillis(400);
    /** Longer than any round, so that nothing but a late request makes a transaction fail. */
    private static final int TIMEOUT_MILLIS = 300_000;
    /** If an aborted offset is ever seen, the next one goes back. */
    private static final long ABORTED_OFFSET = 1_000_000_000;

    private final String bootstrap;
    private final Random random;
    private final Set<String> committed = ConcurrentHashMap.newKeySet();
    private long number;

    Transactions(String bootstrap, Random random) {
        this.bootstrap = bootstrap;
        this.random = random;
    }

    /** A producer that takes over from the one before. */
    ShortTimeoutClient.Steps newProducer() {
        Map<String, Object> settings = ShortTimeoutClient.settings(bootstrap);
        settings.put("transactional.id", GROUP);
        settings.put("transaction.timeout.ms", TIMEOUT_MILLIS);
        settings.put("delivery.timeout.ms", TIMEOUT_MILLIS);
        settings.put("max.block.ms", TIMEOUT_MILLIS);
        return new Producer(ClientSettings.of(settings).newProducer());
    }

    /** Waits until {@code read_committed} shows all that is committed by now. It must show each once, and nothing aborted. */
    void verify(String brokers, Duration limit) {
        Set<String> expected = Set.copyOf(committed);
        Awaitility.await("every committed transaction is visible")
                .atMost(limit)
                .pollDelay(Duration.ZERO)
                .untilAsserted(() -> assertThat(
                                CopyApplication.output(brokers, TOPIC).keySet().containsAll(expected))
                        .isTrue());
        Map<String, Integer> seen = CopyApplication.output(brokers, TOPIC);
        assertThat(seen.keySet()).as("what read_committed sees").noneMatch(key -> key.startsWith(ABORTED));
        assertThat(seen.values()).as("how often it sees each").allMatch(count -> count == 1);
    }

    private final class Producer implements ShortTimeoutClient.Steps {
        private final KafkaProducer<String, String> producer;
        private boolean initialized;

        Producer(KafkaProducer<String, String> producer) {
            this.producer = producer;
        }

        @Override
        public boolean step() throws InterruptedException {
            if (!initialized) {
                producer.initTransactions();
                initialized = true;
                return false;
            }
            number++;
            boolean commits = random.nextBoolean();
            String key = (commits ? "committed-" : ABORTED) + number;
            producer.beginTransaction();
            write(key, commits ? number : ABORTED_OFFSET);
            Awaitility.await().pollDelay(OPEN).pollInSameThread().forever().until(() -> true);
            if (commits) {
                producer.commitTransaction();
                committed.add(key);
            } else {
                producer.abortTransaction();
            }
            return true;
        }

        @SuppressWarnings("removal") // The group has no consumer that could be asked.
        private void write(String key, long offset) throws InterruptedException {
            try {
                producer.send(new ProducerRecord<>(TOPIC, key, "1")).get();
            } catch (ExecutionException e) {
                throw new IllegalStateException(key + " was not written", e.getCause());
            }
            producer.sendOffsetsToTransaction(
                    Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(offset)),
                    new ConsumerGroupMetadata(GROUP));
        }

        @Override
        public void close() {
            producer.close(Duration.ZERO);
        }
    }
}
