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
import io.muster.cluster.kit.ClientSettings;
import io.muster.gateway.config.TlsConfig.ClientCertificates;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.config.UpstreamConfig.SharedRight;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mutual TLS from clients: a certificate has the rights of its own credentials on a real broker, or none. */
@Tag("full")
class ClientCertificatesTest extends SecuredGatewayFixture {

    @Test
    void clientCertificates_thatTheBrokersWouldNotTellApart_areRefusedAtTheStart() throws Exception {
        UpstreamConfig plain = new UpstreamConfig(List.of("localhost:1"), "test", Map.of());

        assertThatThrownBy(() -> start(Listener.MUTUAL, mapped(), SharedRight.CERTIFICATE))
                .hasMessageContaining("shareCertificate cannot be used with");
        assertThatThrownBy(() -> start("localhost", plain, mapped()))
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
            assertThat(groups.tenants).containsExactly("User:CN=" + ALICE);
        }
    }

    @Test
    void certificate_withAKeyStore_hasTheRightsOfItsSubject_andNeverMusters() throws Exception {
        mapToKeyStore(ALICE, ALICE);
        mapToKeyStore(BOB, BOB);
        mapToKeyStore("impostor", ALICE);
        start(Listener.MUTUAL, required(Optional.of(directory)));

        try (RawKafka alice = connect(ALICE);
                RawKafka bob = connect(BOB);
                RawKafka impostor = connect("impostor");
                RawKafka unmapped = connect("muster")) {
            assertThat(verdict(alice)).isEqualTo(Errors.NONE);
            assertThat(verdict(bob)).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
            List.of(impostor, unmapped).forEach(client -> assertClosed(() -> verdict(client)));

            Files.delete(directory.resolve("alice.properties"));

            await().untilAsserted(() -> assertClosed(() -> heartbeat(alice)));
            askBroker(bob);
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

        await().ignoreException(UncheckedIOException.class).untilAsserted(() -> {
            try (RawKafka job = connect("job")) {
                assertThat(verdict(job)).isEqualTo(Errors.NONE);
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

        try (var producer = ClientSettings.of(alice).newProducer()) {
            for (String value : sent) {
                producer.send(new ProducerRecord<>("large", value)).get();
            }
        }

        List<String> read = new ArrayList<>();
        alice.putAll(Map.of("auto.offset.reset", "earliest", "max.partition.fetch.bytes", 10_000_000));
        try (var consumer = ClientSettings.of(alice).newConsumer()) {
            consumer.assign(List.of(new TopicPartition("large", 0)));
            await().untilAsserted(() -> {
                consumer.poll(Duration.ofMillis(200)).forEach(one -> read.add(one.value()));
                assertThat(read.equals(sent))
                        .as("the %d records read are those sent", read.size())
                        .isTrue();
            });
        }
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

    private void mapToKeyStore(String name, String owner) throws Exception {
        Properties file = new Properties();
        file.putAll(kafka.authority.certified(owner));
        file.put("subject", "CN=" + name);
        try (OutputStream out = Files.newOutputStream(directory.resolve(name + ".properties"))) {
            file.store(out, null);
        }
    }

    private RawKafka connect(String name) throws Exception {
        return kafka.authority.connect(port, Optional.of(kafka.authority.issue(name)));
    }
}
