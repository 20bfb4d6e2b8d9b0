package io.muster.cluster.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.grpc.StatusRuntimeException;
import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kit.ConsumingMember;
import io.muster.cluster.kit.CopyApplication;
import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.kit.Librdkafka.Kind;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.soak.OffsetWatch;
import io.muster.cluster.soak.Violations;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.IntUnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A cluster is lost without a backup and starts again empty, while its clients keep running and its claims stay at the brokers. */
abstract class ReturningCluster {
    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int PARTITIONS = 2;
    private static final int BATCH = 100;
    private static final String INPUT = "returning-numbers";
    private static final String OUTPUT = "returning-copies";

    /** Has a member of each protocol. */
    private static final String MIXED = "returning-mixed";

    private static final String LIBRDKAFKA = "returning-librdkafka";
    private static final String STREAMS = "returning-streams";
    private static final String FREED_BEFORE = "returning-freed-before";
    private static final String FREED_LATER = "returning-freed-later";
    private static final String RESTARTED = "returning-restarted";
    private static final String IDLE = "returning-idle";
    private static final List<String> WAITING = List.of(MIXED, LIBRDKAFKA, STREAMS, FREED_LATER, RESTARTED);

    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final Violations violations = new Violations();
    private final Map<String, ConcurrentMap<String, Integer>> read = new TreeMap<>();
    private final List<ConsumingMember> consumers = new ArrayList<>();

    @TempDir
    Path directory;

    private MusterLayout layout;
    private MusterNode node;
    private Admin brokersAdmin;
    private NumberedTopic numbers;
    private Librdkafka librdkafka;
    private CopyApplication streams;

    abstract KafkaBrokers brokers();

    @AfterEach
    void close() {
        assertAll(open.stream().<Executable>map(each -> each::close));
    }

    @Test
    void clients_waitForTheOldClaims_andGoOnFromTheirOffsets_onceThoseAreFreedOrTakenOver() throws Exception {
        // Given
        Librdkafka.require();
        layout = MusterLayout.of(1, brokers(), MusterCluster.HOUR_LONG_SESSIONS, IntUnaryOperator.identity())
                .withShards(2);
        startEmpty(false);
        open.push(() -> node.close());
        startClients();
        try (ConsumingMember restarted = consumer(RESTARTED, "consumer");
                ConsumingMember idle = consumer(IDLE, "consumer")) {
            numbers.write(BATCH);
            awaitProcessed(MIXED, LIBRDKAFKA, STREAMS, FREED_BEFORE, FREED_LATER, RESTARTED, IDLE);
            assertThat(List.of(restarted, idle)).allMatch(each -> each.partitions() == PARTITIONS);
        }

        // When
        node.close();
        removeClaim(FREED_BEFORE);
        startEmpty(false);
        keepConsumer(RESTARTED, "consumer");

        // Then the clients wait, unless their group is free
        for (String group : WAITING) {
            awaitThat(() -> assertThat(node.admin()
                            .listRefusals(
                                    GroupRequest.newBuilder().setGroupId(group).build())
                            .getRefusalsList())
                    .anyMatch(refusal -> refusal.getError().equals("COORDINATOR_LOAD_IN_PROGRESS")));
        }
        awaitThat(() -> assertThat(node.run("groups explain " + MIXED).output()).contains("JoinGroup"));
        numbers.write(BATCH);
        awaitProcessed(FREED_BEFORE);
        assertThat(read.get(MIXED)).hasSize(BATCH);
        assertThat(librdkafka.events(Kind.READ)).hasSize(BATCH);

        // And the operator learns why
        String release = "muster groups release --all --bootstrap-server HOST:PORT --cluster " + layout.name();
        for (String command : List.of("doctor", "groups list", "groups explain " + IDLE, "groups explain " + MIXED)) {
            awaitThat(() -> assertThat(words(node.run(command)))
                    .contains(command.endsWith(MIXED) ? MIXED : IDLE, "cluster.takeOverClaims: true", release));
        }
        assertThat(node.run("doctor").exit()).isEqualTo(3);
        AdminRun throughTheNode = node.run("groups release --all");
        assertThat(throughTheNode.exit()).isEqualTo(3);
        assertThat(words(throughTheNode))
                .contains(IDLE + " Another cluster of this name has claimed it", "--bootstrap-server");
        assertThat(node.run("groups explain " + IDLE).exit()).isEqualTo(3);
        assertThat(node.run("groups explain returning-unknown").output()).contains("not found");
        assertThat(node.run("groups list -o json").output()).doesNotContain(IDLE);
        assertThat(node.run("groups list -o json --unhealthy").output()).contains(IDLE, "FOREIGN_CLAIM", release);

        // When one claim ends, and then the others are taken over
        removeClaim(FREED_LATER);
        awaitProcessed(FREED_LATER);
        node.stopEmbedded();
        node.editConfig(ReturningCluster::takingOver);
        node.startEmbedded();

        // Then
        awaitProcessed(MIXED, LIBRDKAFKA, STREAMS, RESTARTED);
        awaitThat(() -> assertThat(words(node.run("doctor")))
                .contains("claims note", "1 group(s) at the brokers: " + IDLE, release));
        removeClaim(IDLE);
        awaitThat(() -> assertThat(words(node.run("doctor"))).contains("claims ok"));

        // When it is lost again, and returns with the setting
        long lost = System.nanoTime();
        node.close();
        startEmpty(true);
        librdkafka.await(Kind.LOST, lost, LIMIT);
        librdkafka.await(Kind.ASSIGNED, lost, LIMIT);
        awaitThat(
                () -> assertThat(node.run("groups list --state stable -o json").output())
                        .contains(MIXED, STREAMS, FREED_BEFORE, FREED_LATER, RESTARTED));
        awaitShared();
        numbers.write(BATCH);

        // Then
        awaitProcessed(MIXED, LIBRDKAFKA, STREAMS, FREED_BEFORE, FREED_LATER, RESTARTED);
        violations.assertNone();
    }

    private void startEmpty(boolean takesOver) {
        node = new MusterNode(layout, layout.places().get(0));
        node.editConfig(text -> takesOver ? takingOver(text) : text);
        node.startEmbedded();
        await().atMost(LIMIT).ignoreException(StatusRuntimeException.class).until(node::isCoordinating);
    }

    private static String takingOver(String config) {
        return config.replaceFirst("cluster:\n", "cluster:\n  takeOverClaims: true\n");
    }

    private void startClients() throws Exception {
        String brokers = brokers().bootstrap();
        brokersAdmin = keep(Admin.create(Map.of("bootstrap.servers", brokers)));
        numbers = keep(new NumberedTopic(brokers, INPUT, PARTITIONS));
        NumberedTopic.create(brokers, OUTPUT, PARTITIONS, 1);
        keep(new OffsetWatch(brokers, WAITING, violations));
        librdkafka = keep(Librdkafka.consumer(gateway(), LIBRDKAFKA, "consumer", INPUT));
        streams = keep(new CopyApplication(
                gateway(), new CopyApplication.Copy(STREAMS, INPUT, OUTPUT, 1, "exactly_once_v2"), directory));
        keepConsumer(MIXED, "consumer");
        awaitThat(() -> assertThat(consumers.get(0).partitions()).isEqualTo(PARTITIONS));
        keepConsumer(MIXED, "classic");
        keepConsumer(FREED_BEFORE, "consumer");
        keepConsumer(FREED_LATER, "consumer");
        awaitShared();
    }

    private void awaitShared() {
        awaitThat(() -> assertThat(consumers.subList(0, 2)).allMatch(each -> each.partitions() == 1));
    }

    private void keepConsumer(String group, String protocol) {
        consumers.add(keep(consumer(group, protocol)));
    }

    private ConsumingMember consumer(String group, String protocol) {
        return new ConsumingMember(
                        Map.of("bootstrap.servers", gateway(), "group.protocol", protocol),
                        group,
                        INPUT,
                        read.computeIfAbsent(group, any -> new ConcurrentHashMap<>()))
                .expectingToBeFenced();
    }

    private String gateway() {
        return node.host() + ":" + node.gatewayPort();
    }

    /** The broker does the same when the claim's session ends. */
    private void removeClaim(String group) throws Exception {
        MemberToRemove claim = new MemberToRemove("muster-" + layout.name());
        brokersAdmin
                .removeMembersFromConsumerGroup(group, new RemoveMembersFromConsumerGroupOptions(List.of(claim)))
                .all()
                .get();
    }

    /** Each group must have processed every number exactly once, and committed that. */
    private void awaitProcessed(String... groups) {
        Map<String, Integer> all = numbers.eachOnce();
        for (String group : groups) {
            awaitThat(() -> assertThat(committed(group)).as(group).isEqualTo(all.size()));
            awaitThat(() -> {
                switch (group) {
                    case LIBRDKAFKA -> assertThat(librdkafka.events(Kind.READ)).hasSize(all.size());
                    case STREAMS ->
                        assertThat(CopyApplication.output(brokers().bootstrap(), OUTPUT))
                                .isEqualTo(all);
                    default -> assertThat(read.get(group)).as(group).isEqualTo(all);
                }
            });
        }
    }

    private long committed(String group) throws Exception {
        return brokersAdmin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().entrySet().stream()
                .filter(offset -> offset.getKey().topic().equals(INPUT))
                .map(Map.Entry::getValue)
                .mapToLong(OffsetAndMetadata::offset)
                .sum();
    }

    /** Fails as soon as a client has died. */
    private void awaitThat(ThrowingRunnable assertion) {
        await().atMost(LIMIT)
                .failFast(() -> {
                    consumers.forEach(each -> assertThat(each.failure()).isNull());
                    assertThat(streams.failure()).isNull();
                    assertThat(librdkafka.events(Kind.FATAL)).isEmpty();
                })
                .untilAsserted(assertion);
    }

    /** Without the line breaks and the padding. */
    private static String words(AdminRun run) {
        return run.output().replaceAll("\\s+", " ");
    }

    private <T extends AutoCloseable> T keep(T resource) {
        open.push(resource);
        return resource;
    }
}
