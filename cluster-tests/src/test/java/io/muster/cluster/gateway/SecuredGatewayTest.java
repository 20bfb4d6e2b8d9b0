package io.muster.cluster.gateway;

import static io.muster.cluster.gateway.SecuredKafka.ALICE;
import static io.muster.cluster.gateway.SecuredKafka.BOB;
import static io.muster.cluster.gateway.SecuredKafka.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.gateway.SecuredKafka.Listener;
import io.muster.cluster.kafka.ChildProcess;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kafka.TestPorts;
import io.muster.core.CoordinatorConfig;
import io.muster.gateway.netty.Gateway;
import io.muster.gateway.netty.GatewayConfig;
import io.muster.gateway.netty.TlsConfig;
import io.muster.gateway.netty.TlsConfig.ClientCertificates;
import io.muster.gateway.upstream.UpstreamConfig;
import io.muster.gateway.upstream.UpstreamConfig.SharedRight;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TLS and SASL on both sides of a gateway, and whose rights a client gets from a real broker. */
class SecuredGatewayTest {
    private static SecuredKafka kafka;

    @TempDir
    private Path directory;

    private final int port = TestPorts.findRange(1);
    private Gateway gateway;

    @BeforeAll
    static void startKafka() throws Exception {
        kafka = new SecuredKafka();
    }

    @AfterAll
    static void stopKafka() {
        kafka.close();
    }

    @AfterEach
    void stop() {
        if (gateway != null) {
            gateway.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "OAUTHBEARER"})
    void saslClient_hasItsOwnRights_notThoseOfMustersCertificate(String mechanism) throws Exception {
        start(Listener.SASL, Optional.empty());

        try (Admin alice = saslAdmin(mechanism, ALICE);
                Admin bob = saslAdmin(mechanism, BOB)) {
            assertThat(groupsOf(alice)).contains(ScriptedGroups.OWNED);
            assertThat(groupsOf(bob)).isEmpty();
        }
    }

    @Test
    void saslClient_thatIsUnknown_getsTheBrokersRefusal() throws Exception {
        start(Listener.SASL, Optional.empty());

        try (RawKafka stranger = connect()) {
            assertThatThrownBy(() -> stranger.as("stranger")).hasMessageContaining("Invalid username or password");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void saslClient_halfwayThroughScram_canNeitherHeartbeatNorDescribe(boolean interrupted) throws Exception {
        start(Listener.SASL, Optional.empty());
        ConsumerGroupDescribeRequestData describe =
                new ConsumerGroupDescribeRequestData().setGroupIds(List.of(ScriptedGroups.OWNED));

        try (RawKafka member = halfwayThroughScram(interrupted);
                RawKafka reader = halfwayThroughScram(interrupted)) {
            assertClosed(() -> verdict(member));
            assertClosed(() -> await().until(
                            () -> reader.call(
                                    ApiKeys.CONSUMER_GROUP_DESCRIBE,
                                    1,
                                    describe,
                                    ConsumerGroupDescribeResponseData.class),
                            answer -> answer.groups().get(0).errorCode() != Errors.COORDINATOR_NOT_AVAILABLE.code()));
        }
    }

    @Test
    void saslClients_reauthenticate() throws Exception {
        start(Listener.BRIEF, Optional.empty());

        try (Admin plain = saslAdmin("PLAIN", ALICE);
                Admin scram = saslAdmin("SCRAM-SHA-512", ALICE);
                Admin bearer = saslAdmin("OAUTHBEARER", ALICE)) {
            List<Admin> all = List.of(plain, scram, bearer);
            // A stalled machine may let a session expire.
            await().ignoreException(ExecutionException.class).untilAsserted(() -> {
                for (Admin admin : all) {
                    assertThat(groupsOf(admin)).contains(ScriptedGroups.OWNED);
                }
                assertThat(all).allMatch(admin -> metric(admin, "successful-reauthentication-total") >= 1);
            });
            assertThat(all).allMatch(admin -> metric(admin, "failed-reauthentication-total") == 0);
        }
    }

    @Test
    void saslSession_thatExpires_endsEvenIfOnlyMusterAnswers() throws Exception {
        start(Listener.BRIEF, Optional.empty());

        try (RawKafka client = connect().as(ALICE)) {
            await().untilAsserted(() -> assertClosed(() -> heartbeat(client)));
        }
    }

    @Test
    void warmUp_onASharedPortBeforeSaslBrokers_runsToItsEnd() throws Exception {
        start("b-{id}.muster.test", upstream(Listener.SASL), Optional.empty());

        assertThat(gateway.warmUp()).isTrue();
    }

    @Test
    void mustersCertificate_isSharedOnlyOnRequest() throws Exception {
        assertThatThrownBy(() -> start(Listener.MUTUAL, Optional.empty()))
                .hasMessageContaining("upstream.shareCertificate");

        start(Listener.MUTUAL, Optional.empty(), SharedRight.CERTIFICATE);

        try (RawKafka client = connect()) {
            assertThat(verdict(client)).isEqualTo(Errors.NONE);
        }
    }

    @Test
    void broker_whoseCertificateNamesAnotherHost_isNotAsked() throws Exception {
        start(Listener.MISNAMED, Optional.empty(), SharedRight.CERTIFICATE);

        try (RawKafka client = connect()) {
            assertClosed(() -> askBroker(client));
        }
    }

    @Test
    void clientCertificates_beforeBrokersWithoutSasl_areRefusedAtTheStart() throws Exception {
        UpstreamConfig plain = new UpstreamConfig(List.of("localhost:1"), "test", Map.of());

        assertThatThrownBy(() -> start(Listener.MUTUAL, mapped(), SharedRight.CERTIFICATE))
                .hasMessageContaining("credentialsDirectory needs a SASL listener");
        assertThatThrownBy(() -> start("localhost", plain, required(Optional.empty())))
                .hasMessageContaining("ANONYMOUS");
    }

    @Test
    void certificate_withoutADirectory_doesNotReplaceSasl() throws Exception {
        start(Listener.SASL, required(Optional.empty()));

        try (RawKafka silent = connect(ALICE);
                RawKafka bob = connect(ALICE).as(BOB)) {
            assertClosed(() -> heartbeat(silent));
            assertThat(verdict(bob)).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        }
    }

    @Test
    void certificate_hasTheRightsOfItsCredentials() throws Exception {
        start(Listener.SASL, mapped());

        try (RawKafka alice = connect(ALICE);
                RawKafka bob = connect(BOB)) {
            assertThat(verdict(alice)).isEqualTo(Errors.NONE);
            assertThat(verdict(bob)).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
            assertClosed(() -> scramHandshake(bob));
        }
    }

    @Test
    void certificate_withADelegationToken_hasTheRightsOfItsOwner() throws Exception {
        start(Listener.SASL, mapped());
        try (Admin alice = Admin.create(client(kafka.authority.certified(ALICE)))) {
            DelegationToken token =
                    alice.createDelegationToken().delegationToken().get();
            assertThat(token.tokenInfo().ownerAsString()).isEqualTo("User:alice");

            map("job", token.tokenInfo().tokenId(), token.hmacAsBase64String(), true);
        }

        await().ignoreException(UncheckedIOException.class).until(() -> {
            try (RawKafka job = connect("job")) {
                return verdict(job) == Errors.NONE;
            }
        });
    }

    @Test
    void certificate_thatIsMissingForgedUnmappedOrHasAWrongPassword_isRefused() throws Exception {
        map("outdated", ALICE, "wrong", false);
        start(Listener.SASL, mapped());

        try (RawKafka missing = connect();
                RawKafka forged = kafka.authority.connect(port, Optional.of(new TestAuthority().issue(ALICE)));
                RawKafka unmapped = connect("muster");
                RawKafka outdated = connect("outdated")) {
            List.of(missing, forged, unmapped, outdated).forEach(client -> assertClosed(() -> verdict(client)));
        }
    }

    @Test
    void credentials_thatAreRemoved_endTheirConnectionsOnly() throws Exception {
        start(Listener.SASL, mapped());
        try (RawKafka alice = connect(ALICE);
                RawKafka bob = connect(BOB)) {
            assertThat(verdict(alice)).isEqualTo(Errors.NONE);
            askBroker(bob);

            Files.delete(directory.resolve("alice.properties"));

            await().untilAsserted(() -> assertClosed(() -> heartbeat(alice)));
            askBroker(bob);
        }
    }

    @Test
    void certificateConnection_outlivesItsUpstreamSession() throws Exception {
        start(Listener.BRIEF, mapped());

        // A stalled machine may let a session expire. Without re-authentication, every attempt fails.
        await().ignoreException(UncheckedIOException.class).untilAsserted(() -> {
            try (RawKafka alice = connect(ALICE)) {
                askBroker(alice);
                await().during(SecuredKafka.SHORT_SESSION.plusMillis(500)).untilAsserted(() -> askBroker(alice));
            }
        });
    }

    @Test
    void internalTopic_ofAClientThatMayNotCreate_isCreatedByMusterOnRequest() throws Exception {
        start(Listener.SASL, Optional.empty(), SharedRight.INTERNAL_TOPICS);
        StreamsGroupHeartbeatRequestData heartbeat = new StreamsGroupHeartbeatRequestData()
                .setGroupId(BOB)
                .setMemberId("changelog")
                .setMemberEpoch(1);

        try (RawKafka bob = connect().as(BOB);
                Admin alice = saslAdmin("PLAIN", ALICE)) {
            await().until(
                            () -> bob.call(
                                    ApiKeys.STREAMS_GROUP_HEARTBEAT,
                                    1,
                                    heartbeat,
                                    StreamsGroupHeartbeatResponseData.class),
                            answer -> answer.errorCode() == 0);

            await().until(() -> alice.listTopics().names().get().contains("changelog"));
        }
    }

    @Test
    @Tag("soak")
    void certificateConnection_isLoggedInAgain_afterTheBrokerRestarts() throws Exception {
        start(Listener.SASL, mapped());
        try (RawKafka bob = connect(BOB)) {
            askBroker(bob);

            kafka.restart();

            assertThat(verdict(bob)).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        }
    }

    /** Only a JVM of its own can be given host names. */
    @Test
    @Tag("soak")
    void javaClient_findsItsBrokerOnASharedPort() throws Exception {
        start("b-{id}.muster.test", upstream(Listener.SASL), mapped());
        Path hosts = Files.writeString(
                directory.resolve("hosts"), "127.0.0.1 b-bootstrap.muster.test\n127.0.0.1 b-0.muster.test\n");
        Path config = directory.resolve("client.config");
        Properties alice = new Properties();
        alice.putAll(kafka.authority.certified(ALICE));
        try (OutputStream out = Files.newOutputStream(config)) {
            alice.store(out, null);
        }

        try (ChildProcess tool = ChildProcess.start(
                "kafka-groups",
                directory.resolve("tool.log"),
                List.of("-XX:TieredStopAtLevel=1", "-Djdk.net.hosts.file=" + hosts),
                System.getProperty("java.class.path"),
                List.of(
                        "org.apache.kafka.tools.GroupsCommand",
                        "--list",
                        "--bootstrap-server=b-bootstrap.muster.test:" + port,
                        "--command-config=" + config))) {
            assertThat(tool.awaitExit(LIMIT)).isZero();
            assertThat(tool.log()).content().contains(ScriptedGroups.OWNED);
        }
    }

    @Test
    void largeRecords_passTlsOnBothSides() throws Exception {
        start(Listener.SASL, mapped());
        Map<String, Object> alice = client(kafka.authority.certified(ALICE));
        List<String> sent = IntStream.range(0, 5)
                .mapToObj(i -> UUID.randomUUID().toString().repeat(25_000))
                .toList();

        try (var producer = new KafkaProducer<>(alice, new StringSerializer(), new StringSerializer())) {
            for (String value : sent) {
                producer.send(new ProducerRecord<>("large", value)).get();
            }
        }

        List<String> read = new ArrayList<>();
        alice.putAll(Map.of("auto.offset.reset", "earliest", "max.partition.fetch.bytes", 10_000_000));
        try (var consumer = new KafkaConsumer<>(alice, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("large", 0)));
            await().until(() -> {
                consumer.poll(Duration.ofMillis(200)).forEach(one -> read.add(one.value()));
                return read.equals(sent);
            });
        }
    }

    private void start(Listener listener, Optional<ClientCertificates> clients, SharedRight... shared)
            throws Exception {
        start("localhost", upstream(listener, shared), clients);
    }

    private void start(String host, UpstreamConfig upstream, Optional<ClientCertificates> clients) throws Exception {
        X509Bundle own = kafka.authority.issue("gateway");
        TlsConfig.Pem files = new TlsConfig.Pem(
                Files.writeString(directory.resolve("gateway.crt"), own.getCertificatePEM()),
                Files.writeString(directory.resolve("gateway.key"), own.getPrivateKeyPEM()));
        TlsConfig tls = new TlsConfig(files, Optional.empty(), clients, LIMIT, Duration.ofMillis(100));
        gateway = new Gateway(
                GatewayConfig.of("127.0.0.1", host, port)
                        .withTls(Optional.of(tls))
                        .withPermissionRefresh(Duration.ofHours(1)),
                upstream,
                new ScriptedGroups(),
                CoordinatorConfig.defaults("test"));
        gateway.start().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private static UpstreamConfig upstream(Listener listener, SharedRight... shared) throws Exception {
        return new UpstreamConfig(List.of(kafka.address(listener)), "test", kafka.muster(listener), Set.of(shared));
    }

    private Optional<ClientCertificates> mapped() throws IOException {
        map(ALICE, ALICE, ALICE, false);
        map(BOB, BOB, BOB, false);
        return required(Optional.of(directory));
    }

    private Optional<ClientCertificates> required(Optional<Path> credentials) throws IOException {
        return Optional.of(new ClientCertificates(
                Files.writeString(directory.resolve("ca.crt"), kafka.authority.pem()), credentials));
    }

    private void map(String name, String user, String password, boolean token) throws IOException {
        Files.write(
                directory.resolve(name + ".properties"),
                List.of(
                        "subject=CN=" + name,
                        "mechanism=SCRAM-SHA-256",
                        "username=" + user,
                        "password=" + password,
                        "tokenauth=" + token));
    }

    private RawKafka connect() throws Exception {
        return kafka.authority.connect(port, Optional.empty());
    }

    private RawKafka connect(String name) throws Exception {
        return kafka.authority.connect(port, Optional.of(kafka.authority.issue(name)));
    }

    /** Names a user, but proves no password. */
    private RawKafka halfwayThroughScram(boolean interrupted) throws Exception {
        RawKafka client = connect();
        scramHandshake(client);
        if (interrupted) {
            client.send(ApiKeys.API_VERSIONS, 99, new ApiVersionsRequestData()); // The gateway answers this itself.
            client.receive(ApiKeys.API_VERSIONS, 0);
        }

        SaslAuthenticateRequestData first =
                new SaslAuthenticateRequestData().setAuthBytes("n,,n=alice,r=nonce".getBytes(StandardCharsets.UTF_8));
        assertThat(client.call(ApiKeys.SASL_AUTHENTICATE, 2, first, SaslAuthenticateResponseData.class)
                        .errorCode())
                .isZero();
        return client;
    }

    private Admin saslAdmin(String mechanism, String user) {
        return Admin.create(client(SecuredKafka.withSasl(kafka.authority.trusting(), mechanism, user)));
    }

    private Map<String, Object> client(Map<String, String> security) {
        Map<String, Object> all = new HashMap<>(security);
        all.put("bootstrap.servers", "localhost:" + port);
        return all;
    }

    private static List<String> groupsOf(Admin admin) throws Exception {
        return admin.listGroups().all().get().stream()
                .map(GroupListing::groupId)
                .toList();
    }

    private static double metric(Admin admin, String name) {
        return admin.metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .mapToDouble(metric -> (double) metric.metricValue())
                .sum();
    }

    /** Repeats a heartbeat while the broker is too slow to authorize it. */
    private static Errors verdict(RawKafka client) {
        return await().until(() -> heartbeat(client), error -> error != Errors.COORDINATOR_NOT_AVAILABLE);
    }

    private static Errors heartbeat(RawKafka client) {
        ConsumerGroupHeartbeatRequestData request = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(ScriptedGroups.OWNED)
                .setMemberId("m")
                .setMemberEpoch(1);
        return Errors.forCode(
                client.call(ApiKeys.CONSUMER_GROUP_HEARTBEAT, 1, request, ConsumerGroupHeartbeatResponseData.class)
                        .errorCode());
    }

    /** Only the broker can answer this; if it does not, the connection ends. */
    private static void askBroker(RawKafka client) {
        client.call(
                ApiKeys.LIST_TRANSACTIONS, 0, new ListTransactionsRequestData(), ListTransactionsResponseData.class);
    }

    private static void scramHandshake(RawKafka client) {
        client.call(
                ApiKeys.SASL_HANDSHAKE,
                1,
                new SaslHandshakeRequestData().setMechanism("SCRAM-SHA-256"),
                SaslHandshakeResponseData.class);
    }

    private static void assertClosed(Runnable request) {
        assertThatThrownBy(request::run)
                .isInstanceOf(UncheckedIOException.class)
                .cause()
                .isNotInstanceOf(SocketTimeoutException.class);
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(LIMIT).pollInSameThread().pollDelay(Duration.ZERO);
    }
}
