package io.muster.cluster.kafka;

import io.muster.testing.TestPorts;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Brokers with the layout for direct records. The last ones are the coordinator brokers, which hold the offsets and advertise Muster on the
 * listener DIRECT. A gateway counts the records that pass it in {@code muster_gateway_record_bytes_total}, by broker.
 *
 * @param others how many brokers advertise themselves
 * @param boundPort the direct listener's port at broker 0
 * @param musterPort the port that the first coordinator broker advertises
 */
public record DirectKafka(KafkaBrokers brokers, int others, int boundPort, int musterPort) implements AutoCloseable {
    public static final String OFFSETS = "__consumer_offsets";
    public static final int OFFSETS_PARTITIONS = 4;

    public static DirectKafka start(KafkaSetup setup, int coordinators) {
        int others = setup.count() - coordinators;
        int boundPort = TestPorts.findRange(setup.count());
        int musterPort = TestPorts.findRange(coordinators);
        KafkaBrokers brokers = KafkaBrokers.start(
                setup,
                IntUnaryOperator.identity(),
                id -> Map.of(
                        "listeners", "{default},DIRECT://127.0.0.1:" + (boundPort + id),
                        "advertised.listeners",
                                "{default},DIRECT://127.0.0.1:"
                                        + (id < others ? boundPort + id : musterPort + id - others),
                        "listener.security.protocol.map", "{default},DIRECT:PLAINTEXT"));
        DirectKafka kafka = new DirectKafka(brokers, others, boundPort, musterPort);
        try {
            kafka.create(new NewTopic(OFFSETS, spread(OFFSETS_PARTITIONS, others, coordinators))
                    .configs(Map.of("cleanup.policy", "compact")));
            return kafka;
        } catch (RuntimeException e) {
            kafka.close();
            throw e;
        }
    }

    /** The clients' {@code bootstrap.servers}. */
    public String bootstrap() {
        return IntStream.range(0, others)
                .mapToObj(id -> "127.0.0.1:" + (boundPort + id))
                .collect(Collectors.joining(","));
    }

    public int coordinators() {
        return brokers.count() - others;
    }

    /** The value of {@code gateway.directListener}. */
    public String directListener() {
        return "DIRECT://127.0.0.1:" + musterPort + "-" + (musterPort + coordinators() - 1);
    }

    /** Creates a topic that has no replica on a coordinator broker. */
    public void createTopic(String name, int partitions) {
        create(new NewTopic(name, spread(partitions, 0, others)));
    }

    private void create(NewTopic topic) {
        try (Admin admin = brokers.admin()) {
            admin.createTopics(List.of(topic))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join();
        }
        brokers.awaitTopic(topic.name(), topic.replicasAssignments().size());
    }

    private static Map<Integer, List<Integer>> spread(int partitions, int firstBroker, int count) {
        return IntStream.range(0, partitions)
                .boxed()
                .collect(Collectors.toMap(
                        partition -> partition,
                        partition -> IntStream.range(0, count)
                                .mapToObj(i -> firstBroker + (partition + i) % count)
                                .toList()));
    }

    @Override
    public void close() {
        brokers.close();
    }
}
