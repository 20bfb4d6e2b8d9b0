package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.value.CoordinatorConfig;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.config.BrokerWatchConfig;
import io.muster.gateway.config.GatewayConfig;
import io.muster.gateway.config.UpstreamConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeClusterResponseData.DescribeClusterBroker;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A gateway's ports follow the brokers (ADR 11). Brokers 0 and 1 exist at first, and broker 0 is the bootstrap server.
 */
class ChangingBrokersTest {
    private static final Duration LONG = Duration.ofHours(1);

    private final List<StandInBroker> servers = new ArrayList<>();
    private final Map<Integer, StandInBroker> listed = new ConcurrentHashMap<>();
    private Path file;
    private int basePort;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        file = directory.resolve("brokers");
        for (int i = 0; i < 3; i++) {
            servers.add(new StandInBroker());
            belongs(i, "blue");
        }
        listed.putAll(Map.of(0, servers.get(0), 1, servers.get(1)));
        basePort = OpenGateway.freePorts();
    }

    @AfterEach
    void stop() throws IOException {
        for (StandInBroker server : servers) {
            server.close();
        }
    }

    @Test
    void removedBroker_losesItsPortAndConnections_untilItIsAddedAgain() throws Exception {
        try (Gateway gateway = gateway(Duration.ZERO);
                RawClient client = connect(gateway, 1)) {
            // When
            listed.remove(1);

            // Then
            assertThat(client.isClosed()).isTrue();
            await().until(() -> !isOpen(1));

            // When
            listed.put(1, servers.get(2));

            // Then
            await().untilAsserted(() -> assertThat(serverBehind(1)).isEqualTo(2));
        }
    }

    @Test
    void restartingBroker_keepsItsPortAndConnections_evenIfItMoves() throws Exception {
        try (Gateway gateway = gateway(LONG);
                RawClient client = connect(gateway, 0)) {
            // When the bootstrap server is down, and another broker lists a third
            servers.get(0).close();
            listed.remove(0);
            listed.put(2, servers.get(1));
            await().until(() -> isOpen(2));
            listed.put(0, servers.get(2));

            // Then
            await().untilAsserted(() -> assertThat(serverBehind(0)).isEqualTo(2));
            assertThat(metadata(client).throttleTimeMs()).isEqualTo(2);
        }
    }

    @Test
    void absentBroker_whoseAddressAnotherTakes_losesItsPortAtOnce() throws Exception {
        try (Gateway gateway = gateway(LONG);
                RawClient client = connect(gateway, 1)) {
            // When
            listed.put(2, listed.remove(1));

            // Then
            assertThat(client.isClosed()).isTrue();
            await().untilAsserted(() -> {
                assertThat(isOpen(1)).as("the port of broker 1 is open").isFalse();
                assertThat(serverBehind(2)).isEqualTo(1);
            });
        }
    }

    @Test
    void brokerOfAnotherCluster_isLeftOut_evenAtTheBootstrapAddress() throws Exception {
        try (Gateway gateway = gateway(LONG);
                RawClient client = connect(gateway, 1)) {
            // When
            belongs(0, "red");

            // Then
            await().untilAsserted(() -> assertThat(isOpen(0))
                    .as("the port of the other cluster's broker is open")
                    .isFalse());
            assertThat(metadata(client).brokers()).extracting("rack").containsExactly("rack-1");
            assertThat(metadata(client).controllerId()).isEqualTo(1);

            // When
            belongs(0, "blue");

            // Then
            await().untilAsserted(() -> assertThat(serverBehind(0)).isEqualTo(0));
        }
    }

    @Test
    void describeCluster_namesNobodyWithoutAPort() throws Exception {
        try (Gateway gateway = gateway(LONG);
                RawClient client = connect(gateway, 0)) {
            // Given
            int portTaken = servers.get(2).port() - basePort;
            DescribeClusterResponseData all =
                    new DescribeClusterResponseData().setClusterId("blue").setControllerId(portTaken);
            for (int id : List.of(2, portTaken, 0)) {
                all.brokers()
                        .add(new DescribeClusterBroker()
                                .setBrokerId(id)
                                .setHost("127.0.0.1")
                                .setPort(servers.get(0).port())
                                .setIsFenced(id == 2));
            }

            // Then
            assertThat(described(client, all).brokers()).extracting("port").containsExactly(basePort);
            assertThat(described(client, all).controllerId()).isZero();
            assertThat(described(client, all.duplicate().setEndpointType((byte) 2))
                            .brokers())
                    .isEmpty();
            assertThat(described(client, all.duplicate().setClusterId("red")).brokers())
                    .isEmpty();
            assertThat(isOpen(2)).isFalse();
        }
    }

    @Test
    void knownBrokers_outliveARestart_whileUpstreamIsDown() throws Exception {
        // Given
        try (Gateway gateway = gateway(LONG)) {
            connect(gateway, 0).close();
            await().until(() -> Files.exists(file));
        }
        stop();

        // When
        try (Gateway gateway = gateway(LONG);
                RawClient client = connect(gateway, 1)) {
            client.send(ApiKeys.FIND_COORDINATOR, 3, 1, new FindCoordinatorRequestData().setKey("readers"));

            // Then
            assertThat(client.receive(ApiKeys.FIND_COORDINATOR, 3))
                    .extracting("port")
                    .isEqualTo(basePort + 1);
        }
    }

    @Test
    void restartedGateway_staysWithItsCluster() throws Exception {
        // Given
        List<String> bootstrap = List.of(
                "127.0.0.1:" + servers.get(0).port(),
                "127.0.0.1:" + servers.get(1).port());
        try (Gateway gateway = gateway(LONG, bootstrap)) {
            connect(gateway, 0).close();
            await().until(() -> Files.exists(file));
        }

        // When
        belongs(0, "red");
        try (Gateway gateway = gateway(LONG, bootstrap);
                RawClient client = connect(gateway, 1)) {
            // Then
            await().untilAsserted(() -> assertThat(isOpen(0))
                    .as("the port of the other cluster's broker is open")
                    .isFalse());
            assertThat(metadata(client).clusterId()).isEqualTo("blue");
        }
    }

    @Test
    void recreatedCluster_isFollowed() throws Exception {
        try (Gateway gateway = gateway(LONG)) {
            connect(gateway, 0).close();

            belongs(0, "red");
            belongs(1, "red");

            await().untilAsserted(() -> {
                assertThat(Files.readString(file)).contains("cluster=red");
                assertThat(serverBehind(1)).isEqualTo(1);
            });
        }
    }

    @Test
    void bootstrapNameWithoutAnAddress_doesNotStopTheStart() {
        try (Gateway gateway = gateway(LONG, List.of("kafka.invalid:9092"))) {
            assertThat(gateway.start()).isNotDone();
        }
    }

    private Gateway gateway(Duration retention) {
        return gateway(retention, List.of("127.0.0.1:" + servers.get(0).port()));
    }

    private Gateway gateway(Duration retention, List<String> bootstrap) {
        return new Gateway(
                GatewayConfig.of("127.0.0.1", "127.0.0.1", basePort),
                new BrokerClient(new UpstreamConfig(
                        bootstrap,
                        "test",
                        Map.of(),
                        Set.of(),
                        new BrokerWatchConfig(Duration.ofMillis(50), retention, Optional.of(file)))),
                new NoGroups(),
                CoordinatorConfig.defaults("test"),
                Optional.empty());
    }

    /** Starts the gateway, and returns a client whose ApiVersions was answered. */
    private RawClient connect(Gateway gateway, int brokerId) throws Exception {
        gateway.start().get(30, TimeUnit.SECONDS);
        RawClient client = new RawClient(basePort + brokerId);
        client.send(ApiKeys.API_VERSIONS, 3, 1, new ApiVersionsRequestData().setClientSoftwareName("apache-kafka-java"))
                .receive();
        return client;
    }

    /** Each server signs its metadata with its number as the throttle time. */
    private void belongs(int server, String clusterId) {
        servers.get(server).answers(ApiKeys.METADATA, request -> {
            MetadataResponseData answer = new MetadataResponseData()
                    .setClusterId(clusterId)
                    .setControllerId(0)
                    .setThrottleTimeMs("raw".equals(request.clientId()) ? server : 0);
            listed.forEach((id, at) -> answer.brokers()
                    .add(new MetadataResponseBroker()
                            .setNodeId(id)
                            .setHost("127.0.0.1")
                            .setPort(at.port())
                            .setRack("rack-" + id)));
            return Optional.of(answer);
        });
    }

    private int serverBehind(int brokerId) throws IOException {
        try (RawClient client = new RawClient(basePort + brokerId)) {
            return metadata(client).throttleTimeMs();
        }
    }

    private boolean isOpen(int brokerId) throws IOException {
        return RawClient.canConnect(basePort + brokerId);
    }

    private DescribeClusterResponseData described(RawClient client, DescribeClusterResponseData upstream)
            throws IOException {
        servers.get(0).answers(ApiKeys.DESCRIBE_CLUSTER, request -> Optional.of(upstream));
        client.send(ApiKeys.DESCRIBE_CLUSTER, 2, 1, new DescribeClusterRequestData());
        return (DescribeClusterResponseData) client.receive(ApiKeys.DESCRIBE_CLUSTER, 2);
    }

    private static MetadataResponseData metadata(RawClient client) throws IOException {
        client.send(ApiKeys.METADATA, 12, 1, new MetadataRequestData());
        return (MetadataResponseData) client.receive(ApiKeys.METADATA, 12);
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(Duration.ofSeconds(30)).ignoreExceptionsInstanceOf(IOException.class);
    }
}
