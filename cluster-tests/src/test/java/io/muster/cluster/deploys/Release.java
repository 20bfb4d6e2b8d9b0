package io.muster.cluster.deploys;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Named;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.processor.api.FixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;

/**
 * The versions of an application that counts the records of each key. For each record it writes {@code VALUE:COUNT}. All versions
 * are described by how they differ from the first, and use only what Kafka Streams 4.1 has.
 */
enum Release {
    /** Subtopology 0 writes the input to a repartition topic, and subtopology 1 counts it. */
    FIRST,
    /** Wants other configs for its internal topics, and adds the processor {@link #FILTER}, which no heartbeat shows. */
    OTHER_TOPIC_CONFIGS,
    /** Adds a store to subtopology 1, and subtopology 2 for a second input. */
    EXTENDED,
    /** Has the topology of {@link #EXTENDED}, and throws once it has processed some records. */
    FAULTY,
    /** Reads the second input in subtopology 0, so the other ids shift. */
    SHIFTED,
    RENAMED_STORE,
    /** Counts in subtopology 0, with the same store. */
    WITHOUT_REPARTITION,
    /** Passes the counts through a second repartition topic, which subtopology 2 reads. */
    SECOND_REPARTITION,
    /** Wants more partitions than the repartition topic has. */
    MORE_PARTITIONS,
    /** Adds a count with a generated name to subtopology 1. */
    UNNAMED,
    /** Puts another aggregation above that of {@link #UNNAMED}, where it gets that one's name. */
    AGGREGATION_ABOVE,
    /** Has the count of {@link #UNNAMED} in subtopology 0, under another generated name. */
    UNNAMED_MOVED,
    /** As {@link #EXTENDED}, and holds back the updates of the added store. */
    SUPPRESSED,
    /** As {@link #SUPPRESSED}, but joins with the second input as a table. */
    SECOND_INPUT_AS_TABLE,
    /** Reads a topic that does not exist. */
    MISSPELT_SOURCE,
    /** Adds a store whose changelog has a config that the brokers refuse. */
    INVALID_CHANGELOG,
    /** Merges a topic with one partition into subtopology 1. */
    SMALL_SOURCE;

    static final int PARTITIONS = 3;
    static final String FILTER = "added-filter";
    static final String FAULT = "a bug in the new version";

    private static final int RECORDS_BEFORE_FAULT = 20;

    /** Has the names of one application's topics. */
    record Topics(String applicationId) {
        String input() {
            return applicationId + ".input";
        }

        String secondInput() {
            return applicationId + ".second-input";
        }

        String smallInput() {
            return applicationId + ".small-input";
        }

        String output() {
            return applicationId + ".output";
        }

        String repartition() {
            return applicationId + "-by-key-repartition";
        }

        String secondRepartition() {
            return applicationId + "-outgoing-repartition";
        }

        String changelog(String store) {
            return applicationId + "-" + store + "-changelog";
        }
    }

    Map<String, String> settings() {
        return this == OTHER_TOPIC_CONFIGS ? Map.of("topic.segment.ms", "3600000") : Map.of();
    }

    /** The topics of which each partition needs a reader. */
    List<String> sources(Topics topics) {
        return switch (this) {
            case EXTENDED, FAULTY, SHIFTED, SUPPRESSED ->
                List.of(topics.input(), topics.repartition(), topics.secondInput());
            case SECOND_REPARTITION -> List.of(topics.input(), topics.repartition(), topics.secondRepartition());
            case WITHOUT_REPARTITION -> List.of(topics.input());
            default -> List.of(topics.input(), topics.repartition());
        };
    }

    /** @param journal is told when a task starts and stops to read a partition or to write a changelog */
    Topology topology(Topics topics, Journal journal) {
        StreamsBuilder builder = new StreamsBuilder();
        if (this == SHIFTED) {
            readSecondInput(builder, topics, journal);
        }
        KStream<String, String> input =
                builder.<String, String>stream(topics.input()).processValues(() -> new Watch(topics.input(), journal));
        KStream<String, String> records = failingIfFaulty(input);
        if (this != WITHOUT_REPARTITION) {
            Repartitioned<String, String> byKey = Repartitioned.as("by-key");
            records = records.repartition(
                            this == MORE_PARTITIONS ? byKey.withNumberOfPartitions(PARTITIONS + 2) : byKey)
                    .processValues(() -> new Watch(topics.repartition(), journal));
        }
        String store = this == RENAMED_STORE ? "totals" : "counts";
        builder.addStateStore(
                Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore(store), Serdes.String(), Serdes.Long()));
        KStream<String, String> counts = records.processValues(() -> new Watch(topics.changelog(store), journal))
                .processValues(() -> new Count(store), store);
        if (this == SECOND_REPARTITION) {
            counts = counts.repartition(Repartitioned.as("outgoing"))
                    .processValues(() -> new Watch(topics.secondRepartition(), journal));
        }
        failingIfFaulty(counts).to(topics.output());
        addBranch(builder, input, records, topics);
        if (this == EXTENDED || this == FAULTY || this == SUPPRESSED) {
            readSecondInput(builder, topics, journal);
        }
        return builder.build();
    }

    /** Adds the operators whose results do not reach the output. */
    private void addBranch(
            StreamsBuilder builder, KStream<String, String> input, KStream<String, String> records, Topics topics) {
        switch (this) {
            case EXTENDED, FAULTY -> latest(records, Map.of());
            case OTHER_TOPIC_CONFIGS -> records.filter((key, value) -> true, Named.as(FILTER));
            case UNNAMED -> records.groupByKey().count();
            case AGGREGATION_ABOVE -> {
                records.groupByKey().aggregate(() -> "", (key, value, before) -> value);
                records.groupByKey().count();
            }
            case UNNAMED_MOVED ->
                input.filter((key, value) -> true).groupByKey().count();
            case SUPPRESSED -> suppressLatest(records);
            case SECOND_INPUT_AS_TABLE -> {
                suppressLatest(records);
                records.join(builder.table(topics.secondInput(), Materialized.as("table")), (value, row) -> value);
            }
            case MISSPELT_SOURCE -> builder.stream(topics.secondInput() + "s").foreach((key, value) -> {});
            case INVALID_CHANGELOG -> latest(records, Map.of("retention.ms", "7d"));
            case SMALL_SOURCE -> records.merge(builder.stream(topics.smallInput()));
            default -> {}
        }
    }

    private static KTable<String, String> latest(
            KStream<String, String> records, Map<String, String> changelogConfigs) {
        Materialized<String, String, KeyValueStore<Bytes, byte[]>> store = Materialized.as("latest");
        return records.groupByKey().reduce((earlier, later) -> later, store.withLoggingEnabled(changelogConfigs));
    }

    private static void suppressLatest(KStream<String, String> records) {
        latest(records, Map.of())
                .suppress(Suppressed.untilTimeLimit(Duration.ofHours(1), Suppressed.BufferConfig.unbounded())
                        .withName("held"));
    }

    private KStream<String, String> failingIfFaulty(KStream<String, String> records) {
        if (this != FAULTY) {
            return records;
        }
        AtomicInteger processed = new AtomicInteger();
        return records.peek((key, value) -> {
            if (processed.incrementAndGet() > RECORDS_BEFORE_FAULT) {
                throw new IllegalStateException(FAULT);
            }
        });
    }

    private static void readSecondInput(StreamsBuilder builder, Topics topics, Journal journal) {
        builder.<String, String>stream(topics.secondInput())
                .processValues(() -> new Watch(topics.secondInput(), journal));
    }

    /** Streams initializes a processor when its task starts to run, and closes it before the task is given up. */
    private static final class Watch implements FixedKeyProcessor<String, String, String> {
        private final String topic;
        private final Journal journal;
        private FixedKeyProcessorContext<String, String> context;

        Watch(String topic, Journal journal) {
            this.topic = topic;
            this.journal = journal;
        }

        @Override
        public void init(FixedKeyProcessorContext<String, String> context) {
            this.context = context;
            journal.write(Journal.Kind.OPENED, partition());
        }

        @Override
        public void process(FixedKeyRecord<String, String> record) {
            context.forward(record);
        }

        @Override
        public void close() {
            if (context != null) {
                journal.write(Journal.Kind.CLOSED, partition());
            }
        }

        private String partition() {
            return topic + "-" + context.taskId().partition();
        }
    }

    private static final class Count implements FixedKeyProcessor<String, String, String> {
        private final String store;
        private FixedKeyProcessorContext<String, String> context;

        Count(String store) {
            this.store = store;
        }

        @Override
        public void init(FixedKeyProcessorContext<String, String> context) {
            this.context = context;
        }

        @Override
        public void process(FixedKeyRecord<String, String> record) {
            KeyValueStore<String, Long> counts = context.getStateStore(store);
            Long before = counts.get(record.key());
            long count = before == null ? 1 : before + 1;
            counts.put(record.key(), count);
            context.forward(record.withValue(record.value() + ":" + count));
        }
    }
}
