package io.muster.cluster.steering;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each kind of position, and each refusal, against a real broker. */
@Tag("full")
class SeekPositionsTest {
    private static final String NAME = "positions";
    private static final TopicPartition PARTITION = new TopicPartition(NAME, 0);
    private static final int RECORDS = 10;

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    /** The record at offset n is n seconds later. */
    private final Instant start = Instant.now().minusSeconds(60);

    @Test
    void seek_leadsWhereItWasAskedTo_orSaysWhyNot() throws ExecutionException, InterruptedException {
        write();
        try (MusterCluster muster = MusterCluster.startOne(KAFKA.brokers());
                Admin admin =
                        Admin.create(Map.of("bootstrap.servers", KAFKA.brokers().bootstrap()))) {
            MusterNode node = muster.nodes().get(0);
            try (KafkaConsumer<String, String> consumer = assignedConsumer(muster.bootstrap())) {
                assertThat(seek(node, 1, "--all-topics --shift-by 1")).contains("no committed offset for positions-0");
                assertThat(seek(node, 1, "--topic nowhere --to-latest")).contains("There is no topic nowhere.");
                assertThat(seek(node, 1, "--topic positions:1 --to-latest")).contains("has no partition 1");
                assertThat(seek(node, 1, "--task 0_0 --to-latest")).contains("is not a streams group");
                assertThat(seek(node, 0, "--all-topics --to-offset 99")).contains("outside the log of positions-0");

                // The consumer does not poll, so it keeps the partition.
                seek(node, 3, "--all-topics --to-latest --execute --timeout 3");
                assertThat(seek(node, 1, "--all-topics --to-earliest")).contains("A seek is under way");
                assertThat(seek(node, 0, "--cancel"))
                        .contains("No offset was changed.", "No offset was committed for positions-0.");
                assertThat(seek(node, 1, "--cancel")).contains("no seek is under way");
                assertThat(consumer.committed(consumer.assignment()).get(PARTITION))
                        .isNull();
            }

            assertThat(execute(node, admin, "--topic positions --to-latest")).isEqualTo(RECORDS);
            assertThat(execute(node, admin, "--all-topics --shift-by -3")).isEqualTo(RECORDS - 3);
            assertThat(execute(node, admin, "--all-topics --to-datetime " + start.plusMillis(3_500)))
                    .isEqualTo(4);
            assertThat(execute(node, admin, "--all-topics --to-earliest")).isZero();
            assertThat(execute(node, admin, "--all-topics --to-datetime 2999-01-01T00:00:00"))
                    .isEqualTo(RECORDS);
            assertThat(seek(node, 0, "--status -o json")).contains("\"stage\" : \"DONE\"", "\"newOffset\" : 10");

            assertThat(seek(node, 0, "--all-topics --by-duration PT1H"))
                    .contains("--to-datetime 2", "--expect positions:0=10 --execute")
                    .doesNotContain("Warning");
            assertThat(execute(node, admin, "--all-topics --by-duration PT1H")).isZero();
            assertThat(seek(node, 0, "--all-topics --to-offset 99 --execute"))
                    .contains("stops at the end", "drops up to 10 records");
            assertThat(seek(node, 0, "--all-topics --to-datetime 2999-01-01 --execute"))
                    .contains("Warning: The time is in the future");
            NumberedTopic.create(KAFKA.brokers().bootstrap(), "positions-other", 1, 1);
            String both = "--topic positions --topic positions-other --to-offset 0 --execute --expect positions:0=10";
            assertThat(seek(node, 1, both)).contains("must name each partition");
            assertThat(seek(node, 0, both + " --expect positions-other:0=none"))
                    .contains("Warning: One offset is given for several topics");
        }
    }

    private void write() throws ExecutionException, InterruptedException {
        String brokers = KAFKA.brokers().bootstrap();
        NumberedTopic.create(brokers, NAME, 1, 1);
        try (KafkaProducer<String, String> producer = ClientSettings.at(brokers).newProducer()) {
            for (int offset = 0; offset < RECORDS; offset++) {
                producer.send(new ProducerRecord<>(
                                NAME, 0, start.plusSeconds(offset).toEpochMilli(), "", ""))
                        .get();
            }
        }
    }

    private static KafkaConsumer<String, String> assignedConsumer(String bootstrap) {
        KafkaConsumer<String, String> consumer = ClientSettings.at(bootstrap)
                .inGroup(NAME, "consumer")
                .withoutAutoCommit()
                .newConsumer();
        consumer.subscribe(List.of(NAME));
        Awaitility.await().atMost(Duration.ofSeconds(60)).pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(100));
            return !consumer.assignment().isEmpty();
        });
        return consumer;
    }

    /** Returns the offset that the broker has afterwards. */
    private static long execute(MusterNode node, Admin admin, String options)
            throws ExecutionException, InterruptedException {
        seek(node, 0, options + " --execute --timeout 60");
        return admin.listConsumerGroupOffsets(NAME)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(PARTITION)
                .offset();
    }

    private static String seek(MusterNode node, int exit, String options) {
        AdminRun run = node.run("groups seek " + NAME + " " + options);
        assertThat(run.exit()).as(run.output()).isEqualTo(exit);
        return run.output();
    }
}
