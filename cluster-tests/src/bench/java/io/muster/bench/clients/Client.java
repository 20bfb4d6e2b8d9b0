package io.muster.bench.clients;

import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.kit.Librdkafka.Kind;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;

/** The kinds of real clients. Each sets only what chooses its protocol. */
public enum Client {
    JAVA,
    JAVA_CLASSIC_COOPERATIVE,
    STREAMS,
    LIBRDKAFKA;

    Instance start(String bootstrap, String groupId, String topic) {
        return switch (this) {
            case JAVA ->
                new JavaConsumer(
                        Map.of("bootstrap.servers", bootstrap, "group.id", groupId, "group.protocol", "consumer"),
                        topic);
            case JAVA_CLASSIC_COOPERATIVE ->
                new JavaConsumer(
                        Map.of(
                                "bootstrap.servers",
                                bootstrap,
                                "group.id",
                                groupId,
                                "group.protocol",
                                "classic",
                                "partition.assignment.strategy",
                                CooperativeStickyAssignor.class.getName()),
                        topic);
            case STREAMS -> new StreamsInstance(bootstrap, groupId, topic);
            case LIBRDKAFKA ->
                new LibrdkafkaInstance(Librdkafka.ordinary(
                        topic,
                        Map.of("bootstrap.servers", bootstrap, "group.id", groupId, "group.protocol", "consumer")));
        };
    }

    private record LibrdkafkaInstance(Librdkafka client) implements Instance {
        @Override
        public List<Change> changes() {
            return client.events(Kind.ASSIGNED, Kind.REVOKED, Kind.LOST).stream()
                    .map(event -> new Change(
                            Integer.parseInt(event.detail()), event.kind() == Kind.ASSIGNED, event.nanoTime()))
                    .toList();
        }

        @Override
        public void close() {
            client.stop();
        }
    }
}
