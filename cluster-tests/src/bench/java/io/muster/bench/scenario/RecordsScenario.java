package io.muster.bench.scenario;

import io.muster.bench.report.Figure;
import io.muster.bench.report.Reading;
import io.muster.bench.report.ResultTable;
import io.muster.bench.scenario.ScenarioRun.Turn;
import io.muster.bench.servers.Contender;
import io.muster.bench.servers.MeasuredKafka;
import io.muster.bench.servers.ProxyCpu;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** What the gateway costs the clients that only produce and fetch. */
final class RecordsScenario implements BenchmarkScenario {
    static final int PARTITIONS = 6;
    static final int RECORD_BYTES = 1000;
    private static final int WARM_UP_ROUNDS = 3;

    @Override
    public String name() {
        return "records";
    }

    @Override
    public String title() {
        return "Records that pass through";
    }

    @Override
    public ResultTable measure(ScenarioRun run) throws Exception {
        ResultTable table = new ResultTable(
                "Kafka's Java clients write records of 1 kB to %d partitions and read them back. TLS ends at the broker, or at a fourth process that is only a gateway."
                        .formatted(PARTITIONS),
                Figure.of("MB/s", Contender.ONE_BROKER),
                Figure.of("CPU of the proxy's threads, ms per MB", Contender.BARE_RELAY),
                Figure.of("of its process"));
        MeasuredKafka kafka = run.testbed().oneBroker();
        Duration duration = run.effort().roundTime();
        List<Turn> producers = new ArrayList<>();
        List<Turn> consumers = new ArrayList<>();
        List<Contender> contenders = new ArrayList<>(run.waysToTheBroker());
        contenders.addAll(run.testbed().waysWithTls());
        for (Contender contender : contenders) {
            producers.add(() -> {
                Reading reading =
                        produce(contender, kafka.createTopic(PARTITIONS).name(), duration);
                kafka.deleteTopics();
                return List.of(reading);
            });
        }
        run.compare(table, "produce", WARM_UP_ROUNDS, producers);

        String topic = kafka.createTopic(PARTITIONS).name();
        var _ = produce(kafka.contender(), topic, duration);
        contenders.forEach(contender -> consumers.add(() -> List.of(fetch(contender, topic, duration))));
        run.compare(table, "fetch", WARM_UP_ROUNDS, consumers);
        return table;
    }

    private static Reading produce(Contender contender, String topic, Duration duration) throws Exception {
        byte[] value = new byte[RECORD_BYTES];
        new Random(1).nextBytes(value);
        // A small buffer, so that emptying it does not lengthen the round much.
        Map<String, Object> config = contender.clientConfig(Map.of("buffer.memory", 4 << 20));
        try (var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(topic, value)).get(); // connects
            return time(contender, () -> produceFor(producer, topic, value, duration));
        }
    }

    static long produceFor(KafkaProducer<byte[], byte[]> producer, String topic, byte[] value, Duration duration) {
        AtomicLong stored = new AtomicLong();
        long sent = 0;
        for (long end = System.nanoTime() + duration.toNanos(); System.nanoTime() - end < 0; sent++) {
            var _ = producer.send(
                    new ProducerRecord<>(topic, (int) (sent % PARTITIONS), null, value),
                    (metadata, failure) -> stored.addAndGet(failure == null ? 1 : 0));
        }
        producer.flush();
        if (stored.get() != sent) {
            throw new IllegalStateException("only " + stored + " of " + sent + " records were stored");
        }
        return sent;
    }

    private static Reading fetch(Contender contender, String topic, Duration duration) throws Exception {
        // A fetch at the end of the log would wait, and hold up the one that begins again.
        Map<String, Object> config = contender.clientConfig(Map.of("max.poll.records", 5000, "fetch.max.wait.ms", 0));
        List<TopicPartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
        try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(partitions);
            long records = consumer.endOffsets(partitions).values().stream()
                    .mapToLong(Long::longValue)
                    .sum();
            return time(contender, () -> fetchFor(consumer, records, duration));
        }
    }

    /** Reads the whole topic again and again, from the page cache. */
    static long fetchFor(KafkaConsumer<byte[], byte[]> consumer, long records, Duration duration) {
        long read = 0;
        for (long end = System.nanoTime() + duration.toNanos(); System.nanoTime() - end < 0; ) {
            consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
            for (long goal = read + records; read < goal; ) {
                int count = consumer.poll(Duration.ofSeconds(30)).count();
                if (count == 0) {
                    throw new IllegalStateException((goal - read) + " records did not arrive");
                }
                read += count;
            }
        }
        return read;
    }

    /** @param transfer returns the number of records */
    private static Reading time(Contender contender, Callable<Long> transfer) throws Exception {
        ProxyCpu before = ProxyCpu.of(contender);
        long start = System.nanoTime();
        double megabytes = transfer.call() * RECORD_BYTES / 1e6;
        double seconds = (System.nanoTime() - start) / 1e9;
        ProxyCpu millis = ProxyCpu.of(contender).minus(before);
        return Reading.of(
                contender.name(), megabytes / seconds, millis.threads() / megabytes, millis.process() / megabytes);
    }
}
