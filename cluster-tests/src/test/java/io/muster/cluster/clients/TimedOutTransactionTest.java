package io.muster.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.TopicReading;
import io.muster.cluster.nodes.MusterCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A request reaches the broker only after its transaction has timed out, as when it was first sent to a machine that has vanished. */
@Tag("full")
class TimedOutTransactionTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String INPUT = "timed-out";
    private static final List<String> KEYS =
            IntStream.range(0, 20).mapToObj(Integer::toString).toList();

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    private static MusterCluster muster;
    private static Admin admin;

    private final Map<ApiKeys, Throwable> failures = new ConcurrentHashMap<>();

    @BeforeAll
    static void start() {
        muster = MusterCluster.startOne(KAFKA.brokers());
        admin = Admin.create(Map.of("bootstrap.servers", KAFKA.brokers().bootstrap()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        muster.close();
    }

    /** Side by side, because the broker looks for such transactions only every 10 s. */
    @Test
    void streams_countsEachRecordOnce_whicheverRequestIsLate(@TempDir Path stateDir) throws Exception {
        // Given
        List<ApiKeys> steps = List.of(ApiKeys.PRODUCE, ApiKeys.TXN_OFFSET_COMMIT, ApiKeys.END_TXN);
        create(Stream.concat(Stream.of(INPUT), steps.stream().map(TimedOutTransactionTest::nameOf)));
        try (Producer<String, String> producer = inTransaction(INPUT)) {
            producer.commitTransaction();
        }

        // When
        List<KafkaStreams> applications =
                steps.stream().map(late -> startCounting(late, stateDir)).toList();

        // Then
        try {
            for (ApiKeys late : steps) {
                await().atMost(LIMIT)
                        .pollInterval(Duration.ofMillis(500))
                        .untilAsserted(() -> assertThat(failures.containsKey(late)
                                        || counts(late).size() >= KEYS.size())
                                .as("every key is counted, or the application has failed")
                                .isTrue());
            }
        } finally {
            applications.forEach(KafkaStreams::close);
        }
        assertThat(failures).isEmpty();
        assertThat(steps)
                .allSatisfy(late -> assertThat(counts(late))
                        .containsExactlyElementsOf(
                                KEYS.stream().map(key -> key + "=1").toList()));
    }

    @Test
    void commitAfterAnAbort_isFencedOnlyAtTheAbortedEpoch() throws Exception {
        // Given
        String id = INPUT + "-aborted";
        create(Stream.of(id));
        try (Producer<String, String> producer = inTransaction(id)) {
            producer.abortTransaction();
        }
        TransactionDescription aborted = awaitAbort(id);
        EndTxnRequestData withoutTransaction = new EndTxnRequestData()
                .setTransactionalId(id)
                .setProducerId(aborted.producerId())
                .setProducerEpoch((short) aborted.producerEpoch())
                .setCommitted(true);
        EndTxnRequestData late = withoutTransaction.duplicate().setProducerEpoch((short) (aborted.producerEpoch() - 1));

        // Then
        assertThat(answer(KAFKA.brokers().bootstrap(), late)).as("KAFKA-20785").isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(answer(muster.bootstrap(), late)).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(answer(muster.bootstrap(), withoutTransaction)).isEqualTo(Errors.INVALID_TXN_STATE);
    }

    private static Errors answer(String address, EndTxnRequestData end) {
        try (RawKafka client =
                RawKafka.reconnecting(Integer.parseInt(address.substring(address.lastIndexOf(':') + 1)))) {
            return Errors.forCode(client.call(ApiKeys.END_TXN, 5, end, EndTxnResponseData.class)
                    .errorCode());
        }
    }

    private static String nameOf(ApiKeys late) {
        return INPUT + "-" + late.name;
    }

    private static void create(Stream<String> topics) throws ExecutionException, InterruptedException {
        admin.createTopics(
                        topics.map(topic -> new NewTopic(topic, 1, (short) 1)).toList())
                .all()
                .get();
    }

    /** A producer that has written each key to the topic, whose name is also its transactional id. */
    private static Producer<String, String> inTransaction(String topic)
            throws ExecutionException, InterruptedException {
        Producer<String, String> producer = ClientSettings.at(KAFKA.brokers().bootstrap())
                .with("transactional.id", topic)
                .newProducer();
        producer.initTransactions();
        producer.beginTransaction();
        for (String key : KEYS) {
            producer.send(new ProducerRecord<>(topic, key, "")).get();
        }
        return producer;
    }

    private static TransactionDescription awaitAbort(String id) {
        return await().atMost(LIMIT)
                .until(
                        () -> admin.describeTransactions(List.of(id))
                                .description(id)
                                .get(),
                        transaction -> transaction.state() == TransactionState.COMPLETE_ABORT);
    }

    private static List<String> counts(ApiKeys late) {
        List<String> counts = new ArrayList<>();
        TopicReading.committed(
                KAFKA.brokers().bootstrap(), nameOf(late), record -> counts.add(record.key() + "=" + record.value()));
        return counts;
    }

    private KafkaStreams startCounting(ApiKeys late, Path stateDir) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(INPUT, Consumed.with(Serdes.String(), Serdes.String()))
                .groupByKey()
                .count()
                .toStream()
                .mapValues(count -> count.toString())
                .to(nameOf(late), Produced.valueSerde(Serdes.String()));
        Properties config = new Properties();
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, nameOf(late));
        config.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, muster.bootstrap());
        config.put(StreamsConfig.GROUP_PROTOCOL_CONFIG, "streams");
        config.put(StreamsConfig.PROCESSING_GUARANTEE_CONFIG, StreamsConfig.EXACTLY_ONCE_V2);
        config.put(StreamsConfig.STATE_DIR_CONFIG, stateDir.toString());
        KafkaStreams streams = new KafkaStreams(builder.build(), config, new FirstProducerLate(late));
        streams.setUncaughtExceptionHandler(thrown -> {
            failures.putIfAbsent(late, thrown);
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
        return streams;
    }

    /** Streams replaces a producer that is fenced. */
    private static final class FirstProducerLate extends DefaultKafkaClientSupplier {
        private final ApiKeys late;
        private boolean supplied;

        FirstProducerLate(ApiKeys late) {
            this.late = late;
        }

        @Override
        public Producer<byte[], byte[]> getProducer(Map<String, Object> config) {
            if (supplied) {
                return super.getProducer(config);
            }
            supplied = true;
            Map<String, Object> shortTimeout = new HashMap<>(config);
            shortTimeout.put("transaction.timeout.ms", 2_000);
            return new LateProducer(shortTimeout, late);
        }
    }

    private static final class LateProducer extends KafkaProducer<byte[], byte[]> {
        private final String id;
        private final ApiKeys late;
        private int sent;

        LateProducer(Map<String, Object> config, ApiKeys late) {
            super(config, new ByteArraySerializer(), new ByteArraySerializer());
            this.id = String.valueOf(config.get("transactional.id"));
            this.late = late;
        }

        /** The first record opens the transaction. */
        @Override
        public Future<RecordMetadata> send(ProducerRecord<byte[], byte[]> record, Callback callback) {
            if (sent++ == 1) {
                before(ApiKeys.PRODUCE);
            }
            return super.send(record, callback);
        }

        @Override
        public void sendOffsetsToTransaction(
                Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata group) {
            before(ApiKeys.TXN_OFFSET_COMMIT);
            super.sendOffsetsToTransaction(offsets, group);
        }

        @Override
        public void commitTransaction() {
            before(ApiKeys.END_TXN);
            super.commitTransaction();
        }

        private void before(ApiKeys step) {
            if (step == late) {
                awaitAbort(id);
            }
        }
    }
}
