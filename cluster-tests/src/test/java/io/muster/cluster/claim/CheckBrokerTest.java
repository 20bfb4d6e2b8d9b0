package io.muster.cluster.claim;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.muster.cluster.claim.OtherCoordinator.Trait;
import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.Users;
import io.muster.cluster.nodes.AdminRun;
import io.muster.gateway.check.BrokerCheck;
import io.muster.gateway.check.BrokerReport;
import io.muster.gateway.config.UpstreamConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code muster check-broker} against a broker with an authorizer, behind a proxy that plays other products. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
@Tag("full")
class CheckBrokerTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Users USERS = new Users(List.of("checker", "no-transactions", "reader"));

    /** Somebody else's topic and group, within the reach of the check's rights. */
    private static final String BYSTANDER = BrokerCheck.DEFAULT_PREFIX + "bystander";

    @TempDir
    static Path dir;

    private OtherCoordinator proxy;
    private KafkaBrokers brokers;
    private Admin admin;

    @BeforeAll
    void start() throws Exception {
        brokers = KafkaBrokers.start(KafkaSetup.of(KafkaVersion.V3_9).withUsers(USERS), port -> {
            proxy = new OtherCoordinator(port);
            return proxy.port();
        });
        Map<String, Object> config = new HashMap<>(USERS.clientProperties(Users.ADMINISTRATOR));
        config.put("bootstrap.servers", brokers.bootstrap());
        admin = Admin.create(config);
        List<AclBinding> acls = new ArrayList<>();
        for (String user : List.of("checker", "no-transactions")) {
            acls.addAll(allow(user, ResourceType.TOPIC, AclOperation.CREATE, AclOperation.READ, AclOperation.DELETE));
            acls.addAll(allow(user, ResourceType.GROUP, AclOperation.READ, AclOperation.DELETE));
        }
        acls.addAll(allow("checker", ResourceType.TRANSACTIONAL_ID, AclOperation.WRITE));
        acls.addAll(allow("reader", ResourceType.GROUP, AclOperation.READ));
        acls.addAll(allow("reader", ResourceType.TOPIC, AclOperation.CREATE));
        admin.createAcls(acls).all().get();
        admin.createTopics(List.of(new NewTopic(BYSTANDER, 1, (short) 1))).all().get();
        Awaitility.await()
                .atMost(LIMIT)
                .until(() ->
                        admin.describeAcls(AclBindingFilter.ANY).values().get().size() == acls.size()
                                && admin.listTopics().names().get().contains(BYSTANDER));
        admin.alterConsumerGroupOffsets(BYSTANDER, Map.of(new TopicPartition(BYSTANDER, 0), new OffsetAndMetadata(0)))
                .all()
                .get();
    }

    @AfterEach
    void onlyTheBystanderIsLeft() {
        proxy.behave();
        Awaitility.await().atMost(LIMIT).untilAsserted(() -> {
            assertThat(admin.listTopics().names().get()).containsExactly(BYSTANDER);
            assertThat(admin.listGroups().all().get())
                    .map(GroupListing::groupId)
                    .containsExactly(BYSTANDER);
        });
    }

    @AfterAll
    void stop() {
        admin.close();
        brokers.close();
        proxy.close();
    }

    @Test
    void claim_holdsUnderRedpandasRules_withTheDocumentedRights() throws IOException {
        // Given
        proxy.behave(Trait.READS_ONLY_TOPICS, Trait.NAMES_THE_NEW_LEADER);
        Path file = Files.writeString(
                dir.resolve("muster.yaml"),
                "node: {id: n1}\nupstream:\n  bootstrapServers: ['%s']\n%s"
                        .formatted(brokers.bootstrap(), USERS.upstreamProperties("checker")));

        // When
        AdminRun run = AdminRun.of(List.of("check-broker", file.toString()));

        // Then
        assertThat(run.output())
                .contains("0 problem(s), 0 warning(s), 0 skipped")
                .containsPattern("retention +ok");
        assertThat(run.exit()).isZero();
    }

    @Test
    void coordinator_thatWouldExpireOffsets_isAProblem() throws IOException {
        proxy.behave(Trait.IGNORES_BAD_SUBSCRIPTIONS);

        AdminRun run = checkAs("checker", "-o", "json");

        assertThat(severities(run)).containsEntry("retention", "problem").containsEntry("fence", "ok");
        assertThat(run.exit()).isEqualTo(3);
    }

    @Test
    void coordinator_thatDoesNotFence_isAProblem() throws IOException {
        proxy.behave(Trait.ACKNOWLEDGES_ANY_COMMIT);

        AdminRun run = checkAs("checker", "-o", "json");

        assertThat(severities(run))
                .containsEntry("fence", "problem")
                .containsEntry("exclusion", "problem")
                .containsEntry("retention", "ok");
        assertThat(run.exit()).isEqualTo(3);
    }

    @Test
    void missingRights_areNamedTogether_beforeAnythingIsCreated() throws IOException {
        AdminRun run = checkAs("reader");

        assertThat(run.output()).contains("lacks DELETE on the topic, READ on the topic, DELETE on the group.");
        assertThat(run.exit()).isEqualTo(1);
        assertThat(checkAs("checker", "--prefix", "other-").output())
                .contains("lacks CREATE on the topic, DELETE on the topic, READ on the group", "prefix other-");
    }

    @Test
    void missingRightToTransactions_skipsOnlyThatCheck() throws IOException {
        AdminRun run = checkAs("no-transactions");

        assertThat(run.output())
                .contains("lacks WRITE on the transactional id", "0 problem(s), 0 warning(s), 1 skipped");
        assertThat(run.exit()).isEqualTo(4);
    }

    @Test
    void wrongPassword_isNamed() throws IOException {
        AdminRun run = checkAs("unregistered");

        assertThat(run.output()).contains("Authentication failed");
        assertThat(run.exit()).isEqualTo(1);
    }

    @Test
    void cancelledRun_stillCleansUp() throws Exception {
        AtomicInteger checks = new AtomicInteger();
        UpstreamConfig config =
                new UpstreamConfig(List.of(brokers.bootstrap()), "blue", USERS.clientProperties("checker"));

        BrokerReport report =
                new BrokerCheck(config, BrokerCheck.DEFAULT_PREFIX).run(() -> checks.incrementAndGet() > 1);

        assertThat(report.findings())
                .filteredOn(finding -> finding.verdict() == BrokerReport.Verdict.OK)
                .map(BrokerReport.Finding::check)
                .containsExactly("claim", "cleanup");
    }

    private AdminRun checkAs(String user, String... options) throws IOException {
        Path properties = Files.write(
                dir.resolve(user + ".properties"),
                USERS.clientProperties(user).entrySet().stream()
                        .map(Object::toString)
                        .toList());
        return AdminRun.of(Stream.concat(
                        Stream.of(
                                "check-broker",
                                "--bootstrap-server",
                                brokers.bootstrap(),
                                "--command-config",
                                properties.toString()),
                        Stream.of(options))
                .toList());
    }

    /** The JSON follows the progress on standard error. */
    private static Map<String, String> severities(AdminRun run) throws IOException {
        Map<String, String> byCheck = new HashMap<>();
        new JsonMapper()
                .readTree(run.output().substring(run.output().indexOf('{')))
                .path("results")
                .forEach(result -> byCheck.put(
                        result.path("check").asText(), result.path("severity").asText()));
        return byCheck;
    }

    private static List<AclBinding> allow(String user, ResourceType type, AclOperation... operations) {
        ResourcePattern scratch = new ResourcePattern(type, BrokerCheck.DEFAULT_PREFIX, PatternType.PREFIXED);
        return Stream.of(operations)
                .map(operation -> new AclBinding(
                        scratch, new AccessControlEntry("User:" + user, "*", operation, AclPermissionType.ALLOW)))
                .toList();
    }
}
