package io.muster.cluster.steering;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.kit.Librdkafka.Kind;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** One librdkafka consumer that stays before the poison record, and goes on with its other partitions. */
record LibrdkafkaConsumer(Librdkafka client) implements Application {
    LibrdkafkaConsumer(String bootstrap, String groupId) {
        this(Librdkafka.stoppingAtPoison(bootstrap, groupId, Traffic.TOPICS));
    }

    @Override
    public String groupId() {
        return client.name();
    }

    @Override
    public List<Processed> processed() {
        assertThat(client.events(Kind.FATAL)).isEmpty();
        return client.events(Kind.READ).stream()
                .map(event -> new Processed(
                        partitionOf(event), Long.parseLong(event.detail().split(" ")[2]), event.nanoTime()))
                .toList();
    }

    @Override
    public boolean isPoisoned() {
        return client.events(Kind.ERROR).stream()
                .anyMatch(event -> event.detail().equals("POISON"));
    }

    @Override
    public List<TopicPartition> revoked() {
        return client.events(Kind.REVOKED, Kind.LOST).stream()
                .map(LibrdkafkaConsumer::partitionOf)
                .toList();
    }

    private static TopicPartition partitionOf(Librdkafka.Event event) {
        String[] words = event.detail().split(" ");
        return new TopicPartition(words[0], Integer.parseInt(words[1]));
    }

    @Override
    public void close() {
        client.close();
    }
}
