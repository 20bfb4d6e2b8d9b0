package io.muster.cluster.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.cluster.kit.ConsumingMember;
import io.muster.cluster.kit.NumberedTopic;
import io.muster.cluster.migration.MigratingGroup.Protocols;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.cluster.nodes.OneClusterAtATime;
import io.muster.rpc.proto.AdminWire.GroupHistoryEntry;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Live groups move to the consumer protocol and back, in front of a broker that does not have it. */
@TestMethodOrder(MethodOrderer.MethodName.class) // for a minute after the kill, the refusal would be retriable
@Tag("soak")
@OneClusterAtATime
class LiveMigrationTest {
    private static final String QUICK_HEARTBEATS =
            "coordinator: {consumer: {heartbeatInterval: 500ms, minHeartbeatInterval: 500ms}}";

    @RegisterExtension
    static final SharedKafka KAFKA = new SharedKafka(KafkaSetup.of(KafkaVersion.V3_9));

    private static MusterCluster muster;

    @BeforeAll
    static void start() {
        muster = MusterCluster.start(KAFKA.brokers(), QUICK_HEARTBEATS);
    }

    @AfterAll
    static void stop() {
        muster.close();
    }

    @Test
    @SuppressWarnings("try") // the idle member only has to run
    void allGroups_goBackOnRelease_onceTheirMembersHaveLeft() throws Exception {
        MusterNode node = muster.follower();
        String brokers = KAFKA.brokers().bootstrap();
        try (NumberedTopic topic = new NumberedTopic(brokers, "way-out", 1);
                Admin admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            // Given
            topic.write(5);
            try (ConsumingMember busy = consume("busy", topic)) {
                try (ConsumingMember idle = consume("idle", topic)) {
                    await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
                        assertThat(committed(admin, "busy")).isEqualTo(5);
                        assertThat(committed(admin, "idle")).isEqualTo(5);
                    });
                }
                await().atMost(Duration.ofMinutes(2))
                        .until(() ->
                                node.run("groups list --state empty").output().contains("idle"));

                // When
                AdminRun partial = node.run("groups release --all --timeout 60");

                // Then
                assertThat(partial.exit()).as(partial.output()).isEqualTo(3);
                assertThat(partial.output())
                        .contains("Released 1 of 2")
                        .containsPattern("busy +The group is not empty");
                assertThat(members(admin, "idle")).isEmpty();
                assertThat(members(admin, "busy")).as("the claim").hasSize(1);
                assertThat(busy.timesLost()).isZero();
            }

            // When
            AdminRun rest = node.run("groups release --all --wait --timeout 120 -o json");

            // Then
            assertThat(rest.exit()).as(rest.output()).isZero();
            assertThat(rest.output()).contains("\"released\" : [ \"busy\" ]");
            assertThat(node.run("groups list -o json").output()).doesNotContain("busy", "idle");
            assertThat(members(admin, "busy")).isEmpty();
            assertThat(List.of(committed(admin, "busy"), committed(admin, "idle")))
                    .containsOnly(5L);
        }
    }

    @Test
    void groups_changeTheirProtocolMemberByMemberAndBack_thoughTheLeaderIsKilled() throws Exception {
        MusterNode leader = muster.awaitLeader(muster.nodes());
        MusterNode survivor = muster.others(leader).get(0);
        try (MigrationRun run =
                MigrationRun.onNewTopic(KAFKA.brokers(), muster.bootstrap(), "migrated", Protocols.ofJava(500))) {
            // When
            run.upgrade(() -> {
                assertThat(survivor.run("groups describe migrated-range").output())
                        .contains("(classic)");
                leader.kill();
            });
            run.downgrade();

            // Then
            run.assertNothingIsLost();
            for (MigratingGroup group : run.groups()) {
                assertThat(group.read().repeated())
                        .as("records that %s read twice", group.id())
                        .isZero();
                await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertIsClassicAgain(survivor, group.id()));
            }
        }
    }

    @Test
    void classicMemberThatBypassesTheGateways_isNamedToTheModernOne_andGoesOnUndisturbed() throws Exception {
        // Given
        String brokers = KAFKA.brokers().bootstrap();
        try (MigrationRun run = MigrationRun.onNewTopic(
                        KAFKA.brokers(),
                        brokers,
                        "direct",
                        Protocols.ofJava(500).subList(0, 1));
                Admin admin = Admin.create(Map.of("bootstrap.servers", brokers))) {
            MigratingGroup group = run.groups().get(0);
            group.startClassic();
            Collection<MemberDescription> before = members(admin, group.id());

            // When
            try (ConsumingMember modern =
                    new ConsumingMember(muster.bootstrap(), group.id(), group.topic(), new ConcurrentHashMap<>())) {
                Throwable refusal = modern.awaitFailure();

                // Then
                before.forEach(member -> assertThat(refusal)
                        .hasMessageContaining("do not use a gateway")
                        .hasMessageContaining(
                                member.consumerId() + " (client " + member.clientId() + " at " + member.host()));
            }
            assertThat(members(admin, group.id())).containsExactlyInAnyOrderElementsOf(before);
            run.assertNothingIsLost();
        }
    }

    @Test
    void classicMembersThatThePolicyKeeps_goBackOnRelease() throws Exception {
        MusterNode node = muster.follower();
        List<Protocols> range = Protocols.ofJava(500).subList(0, 1);
        try (MigrationRun run = MigrationRun.onNewTopic(KAFKA.brokers(), muster.bootstrap(), "released", range);
                Admin admin = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()))) {
            // Given
            MigratingGroup group = run.groups().get(0);
            AlterConfigOp upgradeOnly = new AlterConfigOp(
                    new ConfigEntry("consumer.migration.policy", "upgrade"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, group.id()), List.of(upgradeOnly)))
                    .all()
                    .get();
            group.startClassic();
            group.upgrade(0);
            assertThat(node.run("groups release " + group.id()).output()).contains("The group is not empty");
            group.downgrade(0);
            assertThat(node.run("groups explain " + group.id()).output()).contains("still used by 3 of 3 members");

            // When
            assertThat(node.run("groups release " + group.id()).output()).contains("is the brokers' again");

            // Then
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertIsClassicAgain(node, group.id()));
            run.assertNothingIsLost();
            assertThat(group.read().repeated()).isZero();
        }
    }

    @Test
    void deletionOfOffsets_duringADowngrade_succeeds_andTheDowngradeGoesOn() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", muster.bootstrap()))) {
            // Given
            NumberedTopic.create(KAFKA.brokers().bootstrap(), "current", 1, 1);
            NumberedTopic.create(KAFKA.brokers().bootstrap(), "former", 1, 1);
            RawGroup group = new RawGroup("tidied", "current", muster.follower().gatewayPort());
            group.joinClassic();
            group.commit("former");
            group.joinModern();
            group.leaveModern();

            // When
            admin.deleteConsumerGroupOffsets(group.id(), Set.of(new TopicPartition("former", 0)))
                    .all()
                    .get();
            group.joinClassic();

            // Then
            assertThat(admin.listConsumerGroupOffsets(group.id())
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .containsOnlyKeys(new TopicPartition("current", 0));
        }
    }

    private static ConsumingMember consume(String group, NumberedTopic topic) {
        return new ConsumingMember(muster.bootstrap(), group, topic.name(), new ConcurrentHashMap<>());
    }

    private static long committed(Admin admin, String group) throws Exception {
        return admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get().values().stream()
                .mapToLong(OffsetAndMetadata::offset)
                .sum();
    }

    private static void assertIsClassicAgain(MusterNode node, String group) throws Exception {
        assertThat(node.admin()
                        .groupHistory(
                                GroupRequest.newBuilder().setGroupId(group).build())
                        .getEntriesList())
                .extracting(GroupHistoryEntry::getReason)
                .containsSubsequence("UPGRADING", "UPGRADED", "DOWNGRADING", "DELETED")
                .doesNotContain("FENCED", "SESSION_EXPIRED", "REVOCATION_TIMED_OUT");
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", KAFKA.brokers().bootstrap()))) {
            assertThat(members(admin, group)).hasSize(MigratingGroup.MEMBERS);
        }
    }

    private static Collection<MemberDescription> members(Admin admin, String group) throws Exception {
        return admin.describeConsumerGroups(List.of(group))
                .all()
                .get()
                .get(group)
                .members();
    }
}
