package io.muster.cluster.steering;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.kit.Librdkafka.Kind;
import io.muster.cluster.steering.AccountedTopic.Place;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Runs in a process of its own. Without automatic commits, it commits after each record. */
record OrdinaryLibrdkafkaConsumer(Librdkafka client, AtomicBoolean killed) implements OrdinaryConsumer {
    OrdinaryLibrdkafkaConsumer(Librdkafka client) {
        this(client, new AtomicBoolean());
    }

    /** Neither commits nor leaves the group. */
    void kill() {
        killed.set(true);
        client.close();
    }

    @Override
    public List<Place> handled() {
        assertThat(client.events(Kind.FATAL)).isEmpty();
        return client.events(Kind.READ).stream()
                .map(event -> event.detail().split(" "))
                .map(words -> new Place(Integer.parseInt(words[0]), Long.parseLong(words[1])))
                .toList();
    }

    @Override
    public int poisonings() {
        return (int) client.events(Kind.ERROR).stream()
                .filter(event -> event.detail().equals("POISON"))
                .count();
    }

    @Override
    public void release() {
        client.tell("release");
    }

    @Override
    public void close() {
        if (!killed.get()) {
            client.stop();
        }
    }
}
