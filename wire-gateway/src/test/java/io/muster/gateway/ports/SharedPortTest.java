package io.muster.gateway.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.gateway.NoGroups;
import io.muster.gateway.OpenGateway;
import io.muster.gateway.RawClient;
import io.muster.gateway.StandInBroker;
import io.muster.gateway.TlsFixture;
import io.muster.gateway.config.GatewayConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two brokers behind one port. Each returns its id as the throttle time of ListTransactions. */
final class SharedPortTest {
    private static final String HOST = "b-{id}.muster.test";

    /** Too high for a port of its own. */
    private static final int HIGH_ID = 100_000;

    private StandInBroker low;
    private StandInBroker high;
    private TlsFixture tls;
    private OpenGateway gateway;
    private int port;

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        low = broker(0);
        high = broker(HIGH_ID);
        for (StandInBroker broker : List.of(low, high)) {
            broker.names(0, low.port());
            broker.names(HIGH_ID, high.port());
        }
        tls = new TlsFixture(directory);
        gateway = OpenGateway.before(
                low,
                new NoGroups(),
                plain -> GatewayConfig.of(
                                plain.bindHost(), HOST, plain.location().basePort())
                        .withTls(Optional.of(tls.config())));
        port = gateway.port(0);
    }

    @AfterEach
    void stop() throws IOException {
        gateway.close();
        low.close();
        high.close();
    }

    @Test
    void bootstrapName_showsANamePerBroker() throws Exception {
        try (RawClient client = connect(tls.clientContext(), "TLSv1.3", "b-bootstrap.muster.test")) {
            client.send(ApiKeys.METADATA, 12, 1, new MetadataRequestData());

            assertThat(((MetadataResponseData) client.receive(ApiKeys.METADATA, 12))
                            .brokers().stream().map(broker -> broker.host() + ":" + broker.port()))
                    .containsExactlyInAnyOrder("b-0.muster.test:" + port, "b-100000.muster.test:" + port);
        }
    }

    @Test
    void bootstrapName_avoidsAHungBroker() throws Exception {
        low.silence();

        for (int i = 0; i < 8; i++) {
            try (RawClient client = connect(tls.clientContext(), "TLSv1.3", "b-bootstrap.muster.test")) {
                assertThat(brokerBehind(client)).isEqualTo(HIGH_ID);
            }
        }
        assertThat(gateway.gateway().bootstrapServers()).isEqualTo("b-bootstrap.muster.test:" + port);
        low.speak();
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void name_leadsToItsBroker_evenWithASessionToResume(String protocol) throws Exception {
        SSLContext resuming = tls.clientContext();
        for (int brokerId : List.of(0, 0, HIGH_ID, HIGH_ID, 0)) {
            try (RawClient client = connect(resuming, protocol, "B-" + brokerId + ".muster.test")) {
                assertThat(brokerBehind(client)).isEqualTo(brokerId);
            }
        }
    }

    @Test
    void name_thatIsMissingOrUnknown_reachesNoBroker() throws Exception {
        try (RawClient nameless = new RawClient(tls.connect(port));
                RawClient unknown = connect(tls.clientContext(), "TLSv1.3", "b-7.muster.test")) {
            for (RawClient client : List.of(nameless, unknown)) {
                assertThatThrownBy(() -> brokerBehind(client))
                        .isInstanceOf(IOException.class)
                        .isNotInstanceOf(SocketTimeoutException.class);
            }
        }
    }

    private static StandInBroker broker(int id) throws IOException {
        StandInBroker broker = new StandInBroker();
        broker.answers(
                ApiKeys.LIST_TRANSACTIONS,
                request -> Optional.of(new ListTransactionsResponseData().setThrottleTimeMs(id)));
        return broker;
    }

    private static int brokerBehind(RawClient client) throws IOException {
        client.send(ApiKeys.LIST_TRANSACTIONS, 0, 1, new ListTransactionsRequestData());
        return ((ListTransactionsResponseData) client.receive(ApiKeys.LIST_TRANSACTIONS, 0)).throttleTimeMs();
    }

    private RawClient connect(SSLContext context, String protocol, String name) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory()
                .createSocket(
                        InetAddress.getByAddress(
                                name, InetAddress.getLoopbackAddress().getAddress()),
                        port);
        socket.setEnabledProtocols(new String[] {protocol});
        return new RawClient(socket);
    }
}
