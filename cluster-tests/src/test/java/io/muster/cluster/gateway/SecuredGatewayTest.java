package io.muster.cluster.gateway;

import static io.muster.cluster.gateway.SecuredKafka.ALICE;
import static io.muster.cluster.gateway.SecuredKafka.BOB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.gateway.SecuredKafka.Listener;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kit.ClientSettings;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.BrokerConnection;
import io.muster.gateway.broker.ClusterView;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.config.UpstreamConfig.SharedRight;
import io.muster.support.Futures;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TLS and SASL on both sides of a gateway, and whose rights a client gets from a real broker. */
@Tag("full")
class SecuredGatewayTest extends SecuredGatewayFixture {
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

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-512", "OAUTHBEARER"})
    void saslClient_isCountedByItsPrincipal(String mechanism) throws Exception {
        start(Listener.SASL, Optional.empty());
        Map<String, Object> properties = client(SecuredKafka.withSasl(kafka.authority.trusting(), mechanism, ALICE));
        properties.putAll(Map.of("group.id", ScriptedGroups.OWNED, "group.protocol", "consumer"));
        KafkaConsumer<String, String> alice = ClientSettings.of(properties).newConsumer();

        try {
            alice.subscribe(List.of("orders"));
            await().until(() -> alice.poll(Duration.ofMillis(20)).isEmpty() && !groups.tenants.isEmpty());
        } finally {
            alice.close(CloseOptions.timeout(Duration.ZERO));
        }

        assertThat(groups.tenants).containsExactly("User:" + ALICE);
    }

    @Test
    void saslClient_logsInAtTheBootstrapPort() throws Exception {
        start(Listener.SASL, Optional.empty());
        Map<String, Object> properties =
                client(SecuredKafka.withSasl(kafka.authority.trusting(), "SCRAM-SHA-512", ALICE));
        properties.put("bootstrap.servers", gateway.bootstrapServers());

        try (Admin alice = Admin.create(properties)) {
            assertThat(gateway.bootstrapServers()).isNotEqualTo("localhost:" + port);
            assertThat(groupsOf(alice)).contains(ScriptedGroups.OWNED);
        }
    }

    @Test
    void saslClient_thatIsUnknown_getsTheBrokersRefusal() throws Exception {
        start(Listener.SASL, Optional.empty());

        try (RawKafka unknownUser = connect()) {
            assertThatThrownBy(() -> unknownUser.as("unregistered"))
                    .hasMessageContaining("Invalid username or password");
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
    void mustersOwnConnections_outliveTheirSessions() throws Exception {
        String address = kafka.address(Listener.BRIEF);
        Node broker = new Node(-1, Utils.getHost(address), Utils.getPort(address));
        try (BrokerClient plain = ownClient(address, "PLAIN");
                BrokerClient scram = ownClient(address, "SCRAM-SHA-512");
                BrokerClient bearer = ownClient(address, "OAUTHBEARER")) {
            assertThat(Futures.all(Stream.of(plain, scram, bearer)
                            .map(client -> client.onNewConnection(
                                    broker,
                                    30_000,
                                    connection -> askUntil(
                                            System.nanoTime() + SecuredKafka.SHORT_SESSION.toNanos() * 3 / 2,
                                            connection,
                                            broker)))
                            .toList()))
                    .succeedsWithin(SecuredKafka.LIMIT);
        }
    }

    private static BrokerClient ownClient(String address, String mechanism) throws Exception {
        return new BrokerClient(new UpstreamConfig(
                List.of(address),
                "test",
                SecuredKafka.withSasl(kafka.authority.certified("muster"), mechanism, ALICE)));
    }

    private static CompletableFuture<ClusterView> askUntil(
            long deadlineNanos, BrokerConnection connection, Node broker) {
        CompletableFuture<ClusterView> view = ClusterView.of(connection, broker);
        return System.nanoTime() - deadlineNanos > 0
                ? view
                : view.thenCompose(answered -> askUntil(deadlineNanos, connection, broker));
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
    void internalTopic_ofAClientThatMayNotCreate_isCreatedByMusterOnRequest() throws Exception {
        start(Listener.SASL, Optional.empty(), SharedRight.INTERNAL_TOPICS);
        StreamsGroupHeartbeatRequestData heartbeat = new StreamsGroupHeartbeatRequestData()
                .setGroupId(BOB)
                .setMemberId("changelog")
                .setMemberEpoch(1);

        try (RawKafka bob = connect().as(BOB);
                Admin alice = saslAdmin("PLAIN", ALICE)) {
            await().untilAsserted(() -> {
                var answer = bob.call(
                        ApiKeys.STREAMS_GROUP_HEARTBEAT, 1, heartbeat, StreamsGroupHeartbeatResponseData.class);
                assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.NONE);
            });

            await().untilAsserted(
                            () -> assertThat(alice.listTopics().names().get()).contains("changelog"));
        }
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
}
