package io.muster.gateway.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.gateway.NoGroups;
import io.muster.gateway.OpenGateway;
import io.muster.gateway.RawClient;
import io.muster.gateway.StandInBroker;
import io.muster.gateway.TlsFixture;
import io.muster.gateway.WarmUpClient;
import io.muster.gateway.channel.TlsLayer;
import io.muster.gateway.config.TlsConfig;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** TLS between clients and a gateway. */
final class ClientTlsTest {
    @TempDir
    private Path directory;

    private TlsFixture tls;
    private StandInBroker broker;

    @BeforeEach
    void start() throws Exception {
        tls = new TlsFixture(directory);
        broker = new StandInBroker();
    }

    @AfterEach
    void stop() throws IOException {
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void client_ofAGatewayWithPemFiles_isServed(String protocol) throws Exception {
        try (OpenGateway gateway = open(tls.config());
                SSLSocket socket = tls.connect(gateway.port(0))) {
            socket.setEnabledProtocols(new String[] {protocol});

            assertServed(new RawClient(socket));
        }
    }

    @Test
    void keyStore_isServedAndReloaded() throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "secret\n");
        TlsConfig.Pkcs12 store = keyStore("CN=stored");
        try (OpenGateway gateway = open(TlsFixture.config(store, Optional.of(password), Duration.ofMinutes(1)))) {
            assertThat(subjectOf(gateway)).isEqualTo("CN=stored");

            keyStore("CN=renewed");

            awaitSubject(gateway, "CN=renewed");
        }
    }

    @Test
    void renewedCertificate_servesNewConnections_andKeepsOpenOnes() throws Exception {
        try (OpenGateway gateway = open(tls.config());
                RawClient old = new RawClient(tls.connect(gateway.port(0)))) {
            assertServed(old);

            tls.install(tls.issue("CN=renewed"));

            awaitSubject(gateway, "CN=renewed");
            assertServed(old);
        }
    }

    @Test
    void reload_ofUnusableFiles_keepsTheOldCertificate() throws Exception {
        ServerCertificate certificate = new ServerCertificate(tls.config());
        SslContext old = certificate.context();

        Files.writeString(tls.files.keyFile(), tls.issue("CN=other").getPrivateKeyPEM());
        assertKept(certificate, "does not match");
        Files.writeString(tls.files.certificateFile(), "-----BEGIN CERT");
        assertKept(certificate, "valid certificates");
        Files.delete(tls.files.keyFile());
        assertKept(certificate, "cannot be read");
        tls.install(tls.issueExpired());
        assertKept(certificate, "not valid now");

        tls.install(tls.issue("CN=repaired"));
        certificate.reload();
        assertThat(certificate.context()).isNotSameAs(old);
    }

    @Test
    void expiry_isAnnouncedDaily_inTheLastTenthOfTheLifetime() throws Exception {
        X509Bundle issued = tls.issueFor(Duration.ofDays(140));
        tls.install(issued);
        Instant expiry = issued.getCertificate().getNotAfter().toInstant();
        ServerCertificate certificate = new ServerCertificate(tls.config());

        assertThat(Stream.of(337, 336, 313, 312)
                        .map(hours -> certificate.remindOfExpiry(expiry.minus(Duration.ofHours(hours)))))
                .containsExactly(false, true, false, true);
    }

    @Test
    void client_withoutTls_isClosed() throws Exception {
        try (OpenGateway gateway = open(tls.config());
                Socket plain = new Socket(InetAddress.getLoopbackAddress(), gateway.port(0))) {
            new RawClient(plain).send(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData());

            assertEndsWithAlertsAtMost(plain);
        }
    }

    @Test
    void handshake_thatNeverBegins_timesOut() throws Exception {
        try (OpenGateway gateway = open(TlsFixture.config(tls.files, Optional.empty(), Duration.ofMillis(100)));
                Socket silent = new Socket(InetAddress.getLoopbackAddress(), gateway.port(0))) {
            assertEndsWithAlertsAtMost(silent);
        }
    }

    @Test
    void largeFrame_thatIsNotRead_staysInItsBudgetUntilTheChannelCloses() {
        SSLEngine engine = LocalHandshake.clientContext().createSSLEngine();
        engine.setUseClientMode(true);
        EmbeddedChannel channel = new EmbeddedChannel();
        TlsLayer.addTo(channel, new SslHandler(engine));
        ByteBuf frame = Unpooled.wrappedBuffer(new byte[1_000_000]);

        var unusedWrite = channel.writeAndFlush(frame);
        assertThat(channel.bytesBeforeWritable()).isBetween(1L, 200_000L);
        assertThat(frame.refCnt()).isPositive();

        var unusedClose = channel.close();
        assertThat(channel.isOpen()).isFalse();
        assertThat(frame.refCnt()).isZero();
        channel.releaseOutbound();
    }

    @Test
    void warmUp_speaksTls() throws Exception {
        broker.answers(ApiKeys.LIST_OFFSETS, request -> Optional.of(new ListOffsetsResponseData()));
        broker.answers(
                ApiKeys.HEARTBEAT,
                request -> Optional.of(
                        new HeartbeatResponseData().setErrorCode(Errors.GROUP_AUTHORIZATION_FAILED.code())));
        try (OpenGateway gateway = open(tls.config())) {
            gateway.gateway().warmUp();

            assertThat(broker.requests).hasValueGreaterThan(WarmUpClient.TLS_CONNECTIONS);
        }
    }

    private OpenGateway open(TlsConfig config) throws Exception {
        return OpenGateway.before(broker, new NoGroups(), plain -> plain.withTls(Optional.of(config)));
    }

    private TlsConfig.Pkcs12 keyStore(String subject) throws Exception {
        Path file = directory.resolve("gateway.p12");
        char[] password = "secret".toCharArray();
        try (OutputStream out = Files.newOutputStream(file)) {
            tls.issue(subject).toKeyStore(password).store(out, password);
        }
        return new TlsConfig.Pkcs12(file);
    }

    private void assertKept(ServerCertificate certificate, String reason) {
        SslContext old = certificate.context();
        certificate.reload();
        assertThat(certificate.context()).isSameAs(old);
        assertThatThrownBy(() -> ClientTls.checkFiles(tls.config())).hasMessageContaining(reason);
    }

    private void awaitSubject(OpenGateway gateway, String subject) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(subjectOf(gateway)).isEqualTo(subject));
    }

    private String subjectOf(OpenGateway gateway) throws Exception {
        try (SSLSocket socket = tls.connect(gateway.port(0))) {
            return socket.getSession().getPeerPrincipal().getName();
        }
    }

    private static void assertEndsWithAlertsAtMost(Socket socket) throws IOException {
        socket.setSoTimeout(20_000);
        assertThat(HexFormat.of().formatHex(socket.getInputStream().readAllBytes()))
                .matches("(15.{12})*");
    }

    private static void assertServed(RawClient client) throws IOException {
        client.send(ApiKeys.API_VERSIONS, 0, 7, new ApiVersionsRequestData());
        assertThat(client.receive().getInt()).isEqualTo(7);
    }
}
