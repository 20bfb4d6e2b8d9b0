package io.muster.gateway.ports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.gateway.NoGroups;
import io.muster.gateway.OpenGateway;
import io.muster.gateway.RawClient;
import io.muster.gateway.StandInBroker;
import io.muster.gateway.TlsFixture;
import io.muster.gateway.config.GatewayConfig;
import io.muster.gateway.config.GatewayLocation;
import io.muster.gateway.config.GatewayLocation.BootstrapPort;
import io.muster.testing.TestPorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Brokers 0 to 2 behind a bootstrap port. Each returns its id as the throttle time of ListTransactions. */
final class BootstrapPortTest {
    private static final int DISTANCE = 1_001;

    private final List<StandInBroker> brokers = new ArrayList<>();
    private final int basePort = TestPorts.findRange(6);

    @BeforeEach
    void start() throws IOException {
        for (int id = 0; id < 3; id++) {
            ListTransactionsResponseData signed = new ListTransactionsResponseData().setThrottleTimeMs(id);
            brokers.add(new StandInBroker());
            brokers.get(id).answers(ApiKeys.LIST_TRANSACTIONS, request -> Optional.of(signed));
        }
        brokers.forEach(each -> brokers.forEach(other -> each.names(brokers.indexOf(other), other.port())));
    }

    @AfterEach
    void stop() throws IOException {
        for (StandInBroker broker : brokers) {
            broker.speak();
            broker.close();
        }
    }

    @Test
    void defaultPort_leadsToAllBrokers_butNeverToADeadOrHungOne() throws Exception {
        try (OpenGateway gateway = open(basePort, UnaryOperator.identity())) {
            assertThat(gateway.gateway().bootstrapServers()).isEqualTo("127.0.0.1:" + (basePort - DISTANCE));
            Set<Integer> reached = new HashSet<>();
            for (int i = 0; i < 200 && reached.size() < 3; i++) {
                reached.add(brokerBehind(new RawClient(basePort - DISTANCE)));
            }
            assertThat(reached).containsExactlyInAnyOrder(0, 1, 2);

            // When
            brokers.get(0).close();
            brokers.get(1).silence();

            // Then
            for (int i = 0; i < 20; i++) {
                assertThat(brokerBehind(new RawClient(basePort - DISTANCE))).isEqualTo(2);
            }
        }
    }

    @Test
    void requestThatFollowsTheTlsHandshakeAtOnce_waitsForTheBroker(@TempDir Path directory) throws Exception {
        TlsFixture tls = new TlsFixture(directory);
        try (OpenGateway gateway = open(basePort, config -> config.withTls(Optional.of(tls.config())))) {
            brokers.get(0).silence();
            brokers.get(2).silence();

            for (int i = 0; i < 5; i++) {
                assertThat(brokerBehind(new RawClient(tls.connect(gateway.port(0) - DISTANCE))))
                        .isEqualTo(1);
            }
        }
    }

    @Test
    void gatewaysWithAdjacentRanges_keepAllTheirPorts() throws Exception {
        try (OpenGateway upper = open(basePort + 3, UnaryOperator.identity());
                OpenGateway lower = open(basePort, UnaryOperator.identity())) {
            for (OpenGateway gateway : List.of(lower, upper)) {
                assertThat(gateway.gateway().brokerPorts()).containsOnlyKeys(0, 1, 2);
                assertThat(brokerBehind(new RawClient(gateway.port(0) - DISTANCE)))
                        .isBetween(0, 2);
            }
        }
    }

    @Test
    void takenPort_stopsTheStart_onlyIfItWasConfigured() throws Exception {
        try (ServerSocket taken = OpenGateway.listening(basePort - DISTANCE)) {
            try (OpenGateway gateway = open(basePort, UnaryOperator.identity())) {
                assertThat(gateway.gateway().bootstrapServers())
                        .isEqualTo("127.0.0.1:" + basePort + ",127.0.0.1:" + (basePort + 1));
            }

            assertThatThrownBy(() -> open(basePort, bootstrapAt(taken.getLocalPort())))
                    .hasMessageContaining(taken.getLocalPort() + " as the bootstrap port");
        }
    }

    @Test
    void portInTheBrokersRange_movesThatBrokerToASparePort() throws Exception {
        try (OpenGateway gateway = open(basePort, bootstrapAt(basePort + 2))) {
            assertThat(gateway.gateway().brokerPorts().values()).containsExactly(basePort, basePort + 1, basePort + 3);
            assertThat(brokerBehind(new RawClient(basePort + 3))).isEqualTo(2);
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void hungDisk_keepsNoClientWaiting(@TempDir Path directory) throws Exception {
        // Given a write that lasts until the pipe is read
        Path pipe = directory.resolve("ports.tmp");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        GatewayLocation location = new GatewayLocation(
                "127.0.0.1", basePort, basePort + 5, Optional.empty(), "", Optional.of(directory.resolve("ports")));

        // When
        try (OpenGateway gateway = open(basePort, config -> config.with(location))) {
            // Then
            assertThat(brokerBehind(new RawClient(gateway.port(2)))).isEqualTo(2);
            try (BufferedReader written = Files.newBufferedReader(pipe)) {
                assertThat(written.lines()).contains("basePort=" + basePort);
            }
        }
    }

    private UnaryOperator<GatewayConfig> bootstrapAt(int port) {
        return config -> config.with(new GatewayLocation(
                "127.0.0.1", basePort, basePort + 5, Optional.of(new BootstrapPort(port, true)), "", Optional.empty()));
    }

    private OpenGateway open(int port, UnaryOperator<GatewayConfig> changed) throws Exception {
        return OpenGateway.at(port, brokers.get(0), new NoGroups(), changed);
    }

    private static int brokerBehind(RawClient client) throws IOException {
        try (client) {
            client.send(ApiKeys.LIST_TRANSACTIONS, 0, 1, new ListTransactionsRequestData());
            return ((ListTransactionsResponseData) client.receive(ApiKeys.LIST_TRANSACTIONS, 0)).throttleTimeMs();
        }
    }
}
