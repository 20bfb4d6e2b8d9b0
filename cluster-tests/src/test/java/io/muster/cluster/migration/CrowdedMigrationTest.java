package io.muster.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Groups migrate in numbers, and beside a node that hangs. The broker has its default initial rebalance delay. */
@Tag("soak")
class CrowdedMigrationTest {
    private static final Logger LOG = LoggerFactory.getLogger(CrowdedMigrationTest.class);
    private static final String TOPIC = "crowded";
    private static final int GROUPS = Integer.getInteger("soak.migrations", 2_000);
    private static final int AT_ONCE = 250;

    @RegisterExtension
    static final SharedKafka KAFKA =
            new SharedKafka(KafkaSetup.of(KafkaVersion.V3_9).property("group.initial.rebalance.delay.ms", "3000"));

    private static MusterCluster muster;

    @BeforeAll
    static void start() throws Exception {
        muster = MusterCluster.start(
                KAFKA.brokers(), "coordinator: {consumer: {sessionTimeout: 10m, maxSessionTimeout: 10m}}");
        NumberedTopic.create(KAFKA.brokers().bootstrap(), TOPIC, 1, 1);
    }

    @AfterAll
    static void stop() {
        muster.close();
    }

    @Test
    void thousandsOfGroups_goThereAndBack_andKeepTheirMembersAndOffsets() throws Exception {
        List<RawGroup> groups = IntStream.range(0, GROUPS)
                .mapToObj(i -> new RawGroup(
                        "many-" + i, TOPIC, muster.nodes().get(i % 3).gatewayPort()))
                .toList();

        inEach(groups, "start", RawGroup::joinClassic);
        thereAndBack(groups);
    }

    @Test
    void groups_goThereAndBack_whileAnotherNodeHangs() throws Exception {
        // Given
        MusterNode hanging = muster.follower();
        List<RawGroup> groups = IntStream.range(0, 10)
                .mapToObj(i -> new RawGroup(
                        "beside-" + i, TOPIC, muster.others(hanging).get(i % 2).gatewayPort()))
                .toList();
        inEach(groups, "start", RawGroup::joinClassic);

        // When
        hanging.pause();
        try {
            thereAndBack(groups);
        } finally {
            hanging.resume();
        }
    }

    @Test
    void classicMember_thatStartsAGroupTogetherWithAModernOne_isNotEnded() {
        List<RawGroup> groups = IntStream.range(0, 50)
                .mapToObj(i -> new RawGroup(
                        "together-" + i, TOPIC, muster.nodes().get(i % 3).gatewayPort()))
                .toList();

        inEach(
                groups,
                "start",
                group -> assertThat(group.joinTogether(KAFKA.brokers().port(0)))
                        .isIn(Errors.NONE, Errors.REBALANCE_IN_PROGRESS));
    }

    private static void thereAndBack(List<RawGroup> groups) throws Exception {
        inEach(groups, "upgrade", RawGroup::joinModern);
        inEach(groups, "downgrade", group -> {
            group.leaveModern();
            group.joinClassic();
        });
        try (Admin admin = admin()) {
            List<String> ids = groups.stream().map(RawGroup::id).toList();
            var described = admin.describeConsumerGroups(ids).all().get();
            var offsets = admin.listConsumerGroupOffsets(
                            ids.stream().collect(Collectors.toMap(id -> id, id -> new ListConsumerGroupOffsetsSpec())))
                    .all()
                    .get();
            for (RawGroup group : groups) {
                assertThat(described.get(group.id()).members())
                        .extracting(member -> member.groupInstanceId().orElseThrow())
                        .containsExactly("classic");
                assertThat(offsets.get(group.id()).values())
                        .extracting(committed -> committed.offset())
                        .containsExactly(group.offset());
            }
        }
    }

    private static void inEach(List<RawGroup> groups, String name, Consumer<RawGroup> step) {
        long startedNanos = System.nanoTime();
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try {
            groups.stream()
                    .map(group -> CompletableFuture.runAsync(() -> step.accept(group), threads))
                    .toList()
                    .forEach(CompletableFuture::join);
        } finally {
            threads.shutdownNow();
        }
        LOG.warn(
                "the {} of {} groups took {}", name, groups.size(), Duration.ofNanos(System.nanoTime() - startedNanos));
    }

    private static Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", KAFKA.brokers().bootstrap()));
    }
}
