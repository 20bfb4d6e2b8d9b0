package io.muster.cluster.direct;

import static io.muster.cluster.direct.DefaultApplications.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.gateway.TestAuthority;
import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.Users;
import io.muster.cluster.kit.ClientSettings;
import io.muster.cluster.kit.KafkaTool;
import io.muster.cluster.kit.Librdkafka;
import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.testing.TestPorts;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator takes the steps that {@code check-broker} prints, on Kafka 4.4 with TLS, SASL and ACLs. Broker 1 becomes the coordinator broker. */
@Tag("full")
class DirectSetUpTest {
    private static final Users USERS = new Users(List.of("muster"));
    private static final String TOPIC = "secured-direct";

    @TempDir
    private Path directory;

    @Test
    void printedSteps_giveALayout_thatClientsUseWithOneSetOfSettings() throws Exception {
        Librdkafka.require();
        TestAuthority authority = new TestAuthority();
        Files.writeString(directory.resolve("ca.crt"), authority.pem());
        int port = TestPorts.findRange(2);
        try (KafkaBrokers brokers = KafkaBrokers.start(setup(authority));
                Admin admin = brokers.admin();
                MusterCluster muster = MusterCluster.startOne(brokers, nodeConfig(authority))) {
            // Given
            MusterNode node = muster.nodes().get(0);
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(node.run("doctor").output())
                            .contains(
                                    "lacks DESCRIBE_CONFIGS on the cluster",
                                    "lacks DESCRIBE on the topic __consumer_offsets"));
            admin.createAcls(List.of(
                            allow(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE_CONFIGS),
                            allow(ResourceType.TOPIC, "*", AclOperation.DESCRIBE),
                            allow(ResourceType.GROUP, "*", AclOperation.READ)))
                    .all()
                    .get();
            String asAdmin = properties(Users.ADMINISTRATOR).toString();
            List<String> check = List.of(
                    "check-broker",
                    node.configFile().toString(),
                    "--command-config=" + asAdmin,
                    "--coordinator-brokers=1",
                    "--listener-port=" + port);
            AdminRun before = AdminRun.of(check);
            assertThat(before.exit()).as(before.output()).isEqualTo(3);
            assertThat(before.output()).contains("0 problem(s)", "not set up yet");

            // When
            for (int id = 0; id < brokers.count(); id++) {
                brokers.restartWith(id, linesAfter("# broker " + id, 3, before));
            }
            Path file = Files.write(directory.resolve("offsets.json"), linesAfter("Save the next line", 1, before));
            assertThat(KafkaTool.REASSIGN.run(
                            directory,
                            brokers.bootstrap(),
                            "--command-config",
                            asAdmin,
                            "--execute",
                            "--reassignment-json-file",
                            file.toString()))
                    .contains("Successfully started");

            // Then
            await().atMost(LIMIT)
                    .untilAsserted(() -> assertThat(node.run("doctor").output()).contains("reached by all 1 gateway"));
            AdminRun after = AdminRun.of(check);
            assertThat(after.exit()).as(after.output()).isZero();
            admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(0), 1, List.of(1)))))
                    .all()
                    .get();
            readAndCommit("localhost:" + port, admin);
            assertThat(AdminRun.of(check).output()).contains("whose records pass the gateways: " + TOPIC);
        }
    }

    /** The brokers lack the consumer protocol. A large record goes to each, so one of them streams through the gateway. */
    private void readAndCommit(String bootstrap, Admin admin) throws Exception {
        Map<String, Object> common =
                Map.of("bootstrap.servers", bootstrap, "group.protocol", "consumer", "auto.offset.reset", "earliest");
        Map<String, Object> ofJava = new HashMap<>(client(Users.ADMINISTRATOR));
        ofJava.putAll(common);
        ofJava.put("group.id", "java");
        Map<String, Object> ofLibrdkafka = new HashMap<>(common);
        ofLibrdkafka.putAll(Map.of(
                "group.id",
                "librdkafka",
                "security.protocol",
                "SASL_SSL",
                "ssl.ca.location",
                directory.resolve("ca.crt"),
                "sasl.mechanism",
                "PLAIN",
                "sasl.username",
                Users.ADMINISTRATOR,
                "sasl.password",
                Users.ADMINISTRATOR));
        try (var producer = ClientSettings.of(ofJava).newProducer();
                DefaultConsumer java = new DefaultConsumer.OnJava(TOPIC, ofJava);
                DefaultConsumer librdkafka = DefaultConsumer.OnLibrdkafka.start(TOPIC, ofLibrdkafka)) {
            for (int partition = 0; partition < 2; partition++) {
                producer.send(new ProducerRecord<>(TOPIC, partition, "", "x".repeat(500_000)))
                        .get();
            }
            for (DefaultConsumer consumer : List.of(java, librdkafka)) {
                await().atMost(LIMIT)
                        .untilAsserted(() -> assertThat(consumer.read()).containsExactlyInAnyOrder("0 0", "1 0"));
            }
        }
        for (String group : List.of("java", "librdkafka")) {
            assertThat(admin.listConsumerGroupOffsets(group)
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .values())
                    .map(OffsetAndMetadata::offset)
                    .containsExactly(1L, 1L);
        }
    }

    private KafkaSetup setup(TestAuthority authority) throws Exception {
        KafkaSetup plain = KafkaSetup.withoutModernGroups(KafkaVersion.V4_4).withUsers(USERS);
        Map<String, String> all = authority.certified("broker");
        all.putAll(plain.properties());
        plain.properties()
                .forEach((key, value) ->
                        all.put(key.replace("listener.name.plaintext.", "listener.name.direct."), value));
        all.put("listener.security.protocol.map", "CONTROLLER:PLAINTEXT,PLAINTEXT:SASL_SSL");
        all.put("offsets.topic.replication.factor", "1");
        return new KafkaSetup(plain.version(), 2, 1, all, plain.features(), client(Users.ADMINISTRATOR), "localhost");
    }

    private String nodeConfig(TestAuthority authority) throws Exception {
        X509Bundle own = authority.issue("gateway");
        return "  properties: %s\ngateway:\n  directListener: DIRECT://localhost:%d\n  tls: {certificateFile: %s, keyFile: %s}\n"
                .formatted(
                        properties("muster"),
                        TestPorts.findOne(),
                        Files.writeString(directory.resolve("gateway.crt"), own.getCertificatePEM()),
                        Files.writeString(directory.resolve("gateway.key"), own.getPrivateKeyPEM()));
    }

    private Map<String, String> client(String user) {
        Map<String, String> all = new HashMap<>(USERS.clientProperties(user));
        all.putAll(Map.of(
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                directory.resolve("ca.crt").toString()));
        return all;
    }

    private Path properties(String user) throws IOException {
        return Files.write(
                directory.resolve(user + ".properties"),
                client(user).entrySet().stream().map(Object::toString).toList());
    }

    private static List<String> linesAfter(String heading, int count, AdminRun run) {
        assertThat(run.output()).contains(heading);
        return run.output()
                .lines()
                .dropWhile(line -> !line.startsWith(heading))
                .skip(1)
                .limit(count)
                .toList();
    }

    private static AclBinding allow(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:muster", "*", operation, AclPermissionType.ALLOW));
    }
}
