package io.muster.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kit.OtherClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A group whose members are restarted one by one with the other protocol, as a rolling deployment does. */
final class MigratingGroup implements AutoCloseable {
    static final int MEMBERS = 3;

    private static final Logger LOG = LoggerFactory.getLogger(MigratingGroup.class);
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private final String id;
    private final String bootstrap;
    private final String topic;
    private final Protocols protocols;
    private final ReadRecords read;
    private final List<GroupReader> members = new ArrayList<>();
    private volatile boolean commitsMayFail;

    /** How the members start with each protocol. */
    record Protocols(String name, GroupReader.Kind classic, GroupReader.Kind modern) {
        /** Java consumers with the assignors and the static membership that a classic group may have. */
        static List<Protocols> ofJava(int classicHeartbeatMillis) {
            String heartbeat = Integer.toString(classicHeartbeatMillis);
            return List.of(
                    new Protocols(
                            "range", JavaReader.with(Map.of("heartbeat.interval.ms", heartbeat)), dynamicModern()),
                    new Protocols(
                            "cooperative",
                            JavaReader.with(Map.of(
                                    "heartbeat.interval.ms",
                                    heartbeat,
                                    "partition.assignment.strategy",
                                    CooperativeStickyAssignor.class.getName())),
                            dynamicModern()),
                    new Protocols(
                            "static",
                            JavaReader.with(
                                    Map.of("heartbeat.interval.ms", heartbeat, "group.instance.id", "i{place}")),
                            JavaReader.with(Map.of("group.protocol", "consumer", "group.instance.id", "i{place}"))));
        }

        static Protocols of(OtherClient client) {
            return new Protocols(client.name(), ProcessReader.of(client), dynamicModern());
        }

        private static GroupReader.Kind dynamicModern() {
            return JavaReader.with(Map.of("group.protocol", "consumer"));
        }
    }

    /** Starts no member yet. */
    MigratingGroup(String bootstrap, String topic, Protocols protocols) {
        this.id = topic + "-" + protocols.name();
        this.read = new ReadRecords(id);
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.protocols = protocols;
    }

    /** Takes the same step in all groups at once, and waits for them. */
    static void inEach(List<MigratingGroup> groups, Consumer<MigratingGroup> step) {
        CompletableFuture.allOf(groups.stream()
                        .map(group -> CompletableFuture.runAsync(
                                () -> step.accept(group), task -> new Thread(task, group.id).start()))
                        .toArray(CompletableFuture[]::new))
                .join();
    }

    String id() {
        return id;
    }

    String bootstrap() {
        return bootstrap;
    }

    String topic() {
        return topic;
    }

    ReadRecords read() {
        return read;
    }

    /** Kafka's own downgrade gives the group a generation that some members do not have yet, and refuses their commits. They then lose their partitions. */
    void letCommitsFail() {
        commitsMayFail = true;
    }

    boolean commitsMayFail() {
        return commitsMayFail;
    }

    void startClassic() {
        IntStream.range(0, MEMBERS)
                .forEach(place -> members.add(protocols.classic().start(this, place)));
        awaitShared();
        read.takeLongestPause();
    }

    void upgrade(int place) {
        restart(place, protocols.modern());
    }

    void downgrade(int place) {
        restart(place, protocols.classic());
    }

    /** Waits until the members have read this many records. */
    void awaitRead(long records) {
        await(id + " reads all records")
                .atMost(LIMIT)
                .failFast(this::assertWell)
                .untilAsserted(() -> assertThat(read.distinct()).isEqualTo(records));
    }

    private void restart(int place, GroupReader.Kind kind) {
        members.get(place).assertWell();
        LOG.info("{} restarts member {}", id, place);
        members.get(place).close();
        members.set(place, kind.start(this, place));
        awaitShared();
    }

    /** Waits until each member reads its share of the partitions from now on. */
    void awaitShared() {
        long since = System.nanoTime();
        await(id + " shares its partitions")
                .atMost(LIMIT)
                .failFast(this::assertWell)
                .untilAsserted(() -> read.assertSharedBy(members, since));
    }

    private void assertWell() {
        members.forEach(GroupReader::assertWell);
    }

    /** All members leave at once, so that none waits for a rebalance. */
    @Override
    public void close() {
        CompletableFuture.allOf(members.stream()
                        .map(member -> CompletableFuture.runAsync(member::close, task -> new Thread(task, id).start()))
                        .toArray(CompletableFuture[]::new))
                .exceptionally(reportedBefore -> null)
                .join();
    }
}
