package io.muster.cluster.hosts;

import io.muster.cluster.hosts.ClientEvent.Kind;
import io.muster.cluster.hosts.ClientPlan.Step;
import io.muster.cluster.kit.ClientSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the topics, and reports the records and offsets that arrive at the brokers. It does not use Muster. */
final class BrokerObserver {
    /** An offset is reported at most this long after a broker has read it. */
    static final int CALL_TIMEOUT_MILLIS = 4000;

    /** Short timeouts, so that a vanished broker does not hold up the measurement. */
    static final Map<String, Object> CONNECTION = Map.of(
            "bootstrap.servers",
            ClientRoute.KAFKA.bootstrap,
            "client.id",
            "observer",
            "request.timeout.ms",
            3000,
            "default.api.timeout.ms",
            CALL_TIMEOUT_MILLIS,
            "metadata.max.age.ms",
            4000,
            "socket.connection.setup.timeout.ms",
            1000,
            "socket.connection.setup.timeout.max.ms",
            1000);

    private static final Logger LOG = LoggerFactory.getLogger(BrokerObserver.class);

    private final ClientPlan plan;

    BrokerObserver(ClientPlan plan) {
        this.plan = plan;
    }

    void start() throws Exception {
        List<NewTopic> topics = new ArrayList<>();
        var replicas = Map.of(0, List.of(1, 2, 3), 1, List.of(2, 3, 1), 2, List.of(3, 1, 2));
        Stream.of("in", "sent").forEach(topic -> topics.add(new NewTopic(plan.name(topic), replicas)));
        plan.groups("streams").forEach(group -> topics.add(new NewTopic(group, 1, (short) 3)));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", ClientRoute.KAFKA.bootstrap))) {
            Waits.require(
                    "all brokers run",
                    Lab.START_LIMIT,
                    () -> admin.describeCluster().nodes().get().size() == Lab.BROKERS.size());
            admin.createTopics(topics).all().get();
        }
        plan.spawn("record-observer", this::watchRecords);
        plan.spawn("offset-observer", this::watchOffsets);
    }

    private void watchRecords() {
        try (var consumer = ClientSettings.of(CONNECTION)
                .with("isolation.level", "read_committed")
                .fromEarliest()
                .newConsumer()) {
            consumer.assign(Stream.concat(
                            ClientPlan.PARTITIONS.stream()
                                    .map(partition -> new TopicPartition(plan.name("sent"), partition)),
                            plan.groups("streams").stream().map(group -> new TopicPartition(group, 0)))
                    .toList());
            while (!plan.reached(Step.CLOSE)) {
                consumer.poll(Duration.ofMillis(500)).forEach(this::report);
            }
        }
    }

    private void report(ConsumerRecord<String, String> record) {
        String key = record.topic() + "/" + record.key();
        String[] numbers = record.value().split(":");
        plan.report(numbers.length == 1 ? Kind.STORED : Kind.COUNTED, key, numbers[0]);
        if (numbers.length > 1 && Long.parseLong(numbers[0]) + 1 != Long.parseLong(numbers[1])) {
            plan.report(Kind.WRONG_COUNT, key, record.value());
        }
    }

    private void watchOffsets() throws InterruptedException {
        var groups = Stream.of("java", "librdkafka", "streams")
                .flatMap(kind -> plan.groups(kind).stream())
                .collect(Collectors.toMap(group -> group, group -> new ListConsumerGroupOffsetsSpec()));
        Map<String, Long> last = new HashMap<>();
        try (Admin admin = Admin.create(CONNECTION)) {
            while (!plan.reached(Step.CLOSE)) {
                try {
                    admin.listConsumerGroupOffsets(groups)
                            .all()
                            .get()
                            .forEach((group, offsets) -> offsets.forEach((partition, committed) -> {
                                String key = group + "/" + partition.partition();
                                if (committed != null
                                        && !Objects.equals(last.put(key, committed.offset()), committed.offset())) {
                                    plan.report(Kind.COMMITTED, key, committed.offset());
                                }
                            }));
                } catch (ExecutionException e) {
                    LOG.info("The offsets cannot be read: {}", e.toString());
                }
                Waits.until(Instant.now().plusMillis(500));
            }
        }
    }
}
