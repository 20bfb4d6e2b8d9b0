package io.muster.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.ChildProcess;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.kit.StreamsRelease;
import io.muster.cluster.nodes.MusterCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The Java client of Kafka 4.0 may throw from {@code poll} if it has left during a heartbeat, so it gets no more of those than on Kafka. */
@Tag("full")
class OlderJavaClientTest {
    private static final String TOPIC = "older-java";
    private static final int RECORDS = 20;

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    @Test
    void consumer_readsAllRecords_atTheConfiguredInterval() throws Exception {
        Path log = Path.of("target", "instances", TOPIC + ".log");
        Files.deleteIfExists(log);
        try (MusterCluster muster = MusterCluster.startOne(KAFKA.brokers(), "");
                NumberedTopic topic = new NumberedTopic(KAFKA.brokers().bootstrap(), TOPIC, 2)) {
            topic.write(RECORDS);

            try (ChildProcess consumer = ChildProcess.start(
                    "consumer",
                    log,
                    List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"),
                    StreamsRelease.classPathWith("clients-4.0"),
                    List.of(Application.class.getName(), muster.bootstrap()))) {
                assertThat(consumer.awaitExit(Duration.ofMinutes(2)))
                        .as(Files.readString(log))
                        .isZero();
            }

            assertThat(Files.readAllLines(log))
                    .contains("kafka-clients-4.0.0.jar read %d records, with 0 early heartbeats".formatted(RECORDS));
        }
    }

    /** Reads the records, and then counts its heartbeats for a while. */
    public static final class Application {
        private static final Duration POLL = Duration.ofMillis(100);
        private static final Duration AT_REST = Duration.ofSeconds(3);
        private static final Duration INTERVAL = Duration.ofSeconds(5);

        private Application() {}

        public static void main(String[] args) {
            ClientSettings settings =
                    ClientSettings.at(args[0]).inGroup(TOPIC, "consumer").fromEarliest();
            try (var consumer = settings.newConsumer()) {
                consumer.subscribe(List.of(TOPIC));
                int read = 0;
                while (read < RECORDS) {
                    read += consumer.poll(POLL).count();
                }
                long began = System.nanoTime();
                long before = heartbeats(consumer);
                read += consumer.poll(AT_REST).count();
                long sent = heartbeats(consumer) - before;
                // One may be due at once, and one may still acknowledge the assignment.
                long due = 2 + Duration.ofNanos(System.nanoTime() - began).dividedBy(INTERVAL);
                System.out.printf(
                        "%s read %d records, with %d early heartbeats%n",
                        Path.of(KafkaConsumer.class
                                        .getProtectionDomain()
                                        .getCodeSource()
                                        .getLocation()
                                        .getPath())
                                .getFileName(),
                        read,
                        Math.max(0, sent - due));
            }
        }

        private static long heartbeats(KafkaConsumer<?, ?> consumer) {
            return consumer.metrics().values().stream()
                    .filter(metric -> metric.metricName().name().equals("heartbeat-total"))
                    .map(metric -> ((Number) metric.metricValue()).longValue())
                    .findFirst()
                    .orElseThrow();
        }
    }
}
