package io.muster.cluster.steering;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.steering.AccountedTopic.Layout;
import io.muster.cluster.steering.AccountedTopic.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Assertions;

/** A group of {@link OrdinaryConsumer}s with a topic of the same name. It accounts for every record. */
final class AccountedGroup implements AutoCloseable {
    enum Client {
        JAVA,
        LIBRDKAFKA
    }

    enum Commits {
        AUTOMATIC,
        EACH_RECORD
    }

    enum Reset {
        LATEST,
        EARLIEST
    }

    record Variant(Client client, Commits commits, Reset reset, Layout layout) {
        /** Any two values of different properties meet in one of these. */
        static final List<Variant> PAIRS = List.of(
                new Variant(Client.JAVA, Commits.AUTOMATIC, Reset.EARLIEST, Layout.PLAIN),
                new Variant(Client.LIBRDKAFKA, Commits.EACH_RECORD, Reset.LATEST, Layout.PLAIN),
                new Variant(Client.JAVA, Commits.EACH_RECORD, Reset.EARLIEST, Layout.TRANSACTIONAL),
                new Variant(Client.LIBRDKAFKA, Commits.AUTOMATIC, Reset.LATEST, Layout.TRANSACTIONAL),
                new Variant(Client.JAVA, Commits.EACH_RECORD, Reset.LATEST, Layout.COMPACTED),
                new Variant(Client.LIBRDKAFKA, Commits.AUTOMATIC, Reset.EARLIEST, Layout.COMPACTED));

        String name() {
            return (client + "-" + commits + "-" + reset + "-" + layout).toLowerCase(Locale.ROOT);
        }
    }

    private final MusterCluster muster;
    private final Variant variant;
    private final String id;
    private final AccountedTopic topic;
    private final List<OrdinaryConsumer> consumers = new CopyOnWriteArrayList<>();

    /** @param prefix of the group's id, which ends with the variant's name */
    AccountedGroup(String brokers, MusterCluster muster, String prefix, Variant variant, int partitions) {
        this.muster = muster;
        this.variant = variant;
        this.id = prefix + "-" + variant.name();
        this.topic = new AccountedTopic(brokers, id, partitions, variant.layout());
    }

    /** Runs a story for all variants at once, and reports each one that fails. */
    static void sideBySide(List<Variant> variants, Consumer<Variant> story) {
        List<CompletableFuture<Void>> runs = variants.stream()
                .map(variant -> CompletableFuture.runAsync(
                        () -> story.accept(variant), task -> new Thread(task, variant.name()).start()))
                .toList();
        Assertions.assertAll(runs.stream().map(run -> run::join));
    }

    String id() {
        return id;
    }

    Variant variant() {
        return variant;
    }

    AccountedTopic topic() {
        return topic;
    }

    /** Settings that the variant does not name are the client's defaults. */
    OrdinaryConsumer start(String clientId) {
        Map<String, Object> config = Map.ofEntries(
                Map.entry("bootstrap.servers", muster.bootstrap()),
                Map.entry("group.id", id),
                Map.entry("client.id", clientId),
                Map.entry("group.protocol", "consumer"),
                Map.entry("isolation.level", "read_committed"),
                Map.entry("auto.offset.reset", variant.reset().name().toLowerCase(Locale.ROOT)),
                Map.entry("enable.auto.commit", String.valueOf(variant.commits() == Commits.AUTOMATIC)));
        OrdinaryConsumer consumer = variant.client() == Client.JAVA
                ? new OrdinaryJavaConsumer(id, config)
                : new OrdinaryLibrdkafkaConsumer(Librdkafka.ordinary(id, config));
        consumers.add(consumer);
        return consumer;
    }

    /** Runs a {@code muster} command in which {@code GROUP} and {@code TOPIC} stand for this group's, and returns its output. */
    String run(int exit, String command) {
        AdminRun run = muster.nodes().get(0).run(command.replace("GROUP", id).replace("TOPIC", id));
        assertThat(run.exit()).as("%s in %s: %s", command, id, run.output()).isEqualTo(exit);
        return run.output();
    }

    /** The records that were written, and that no consumer has handled. */
    List<Place> unhandled() {
        List<Place> left = new ArrayList<>(topic.written());
        consumers.forEach(consumer -> left.removeAll(consumer.handled()));
        return left;
    }

    /** Waits until exactly these records are unhandled. */
    void awaitAllHandledExcept(Collection<Place> missed) {
        await("every record is accounted for")
                .untilAsserted(() -> assertThat(unhandled()).containsExactlyInAnyOrderElementsOf(missed));
    }

    ConditionFactory await(String what) {
        return Awaitility.await(id + ": " + what)
                .atMost(Duration.ofSeconds(60))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200));
    }

    @Override
    public void close() {
        try (topic) {
            Assertions.assertAll(consumers.stream().map(consumer -> consumer::close));
        }
    }
}
