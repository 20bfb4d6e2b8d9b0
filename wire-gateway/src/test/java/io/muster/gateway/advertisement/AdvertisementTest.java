package io.muster.gateway.advertisement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.gateway.NoGroups;
import io.muster.gateway.OpenGateway;
import io.muster.gateway.RawClient;
import io.muster.gateway.StandInBroker;
import io.muster.gateway.config.GatewayConfig.Advertise;
import io.muster.gateway.config.GatewayLocation;
import io.muster.gateway.config.GatewayLocation.BootstrapPort;
import io.muster.gateway.coordinator.AdvertisedGateway;
import io.muster.session.GatewayPresence;
import io.muster.session.GatewayPresence.Details;
import io.muster.testing.Threads;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

class AdvertisementTest {
    private final List<AdvertisedGateway> announced = new ArrayList<>();
    private final NoGroups cluster = new NoGroups() {
        @Override
        public void advertise(AdvertisedGateway gateway) {
            announced.add(gateway);
        }
    };

    @Test
    void metadata_namesAnotherGateway_andThisOneWhenNoNodeAnswers() throws Exception {
        try (StandInBroker broker = new StandInBroker();
                OpenGateway gateway = OpenGateway.before(broker, cluster, UnaryOperator.identity());
                RawClient client = new RawClient(gateway.port(0))) {
            announced.get(0).liveGateways(List.of(new GatewayPresence("other", 100, Set.of(0), false)));
            assertThat(brokersAdvertisedTo(client)).containsExactly("other:100");

            announced.get(0).liveGateways(List.of());
            assertThat(brokersAdvertisedTo(client)).containsExactly("127.0.0.1:" + gateway.port(0));
        }
    }

    @Test
    void gateway_offersItsOpenPorts_untilItDrains() throws Exception {
        try (StandInBroker broker = new StandInBroker()) {
            broker.names(70_000, broker.port());
            MetadataResponseData racks = broker.metadata();
            racks.brokers().forEach(one -> one.setRack(one.nodeId() == 0 ? "west" : "east"));
            broker.answers(ApiKeys.METADATA, request -> Optional.of(racks));
            int port = OpenGateway.freePorts();
            GatewayLocation east = new GatewayLocation(
                    "127.0.0.1",
                    port,
                    port + 1,
                    Optional.of(new BootstrapPort(port + 2, true)),
                    "east",
                    Optional.empty());
            try (OpenGateway gateway = OpenGateway.at(port, broker, cluster, config -> config.with(east))) {
                Details details = new Details(port + 2, Map.of(70_000, port + 1), "east", Set.of(70_000));
                assertThat(announced.remove(0).presence(false))
                        .isEqualTo(new GatewayPresence("127.0.0.1", port, Set.of(0, 70_000), false, details));

                gateway.gateway().drain(Duration.ofSeconds(10));

                assertThat(announced.remove(0).presence(false).brokerIds()).isEmpty();
            }
        }
    }

    @Test
    void gateway_thatAdvertisesItself_isNotAnnounced() throws Exception {
        try (StandInBroker broker = new StandInBroker();
                OpenGateway gateway = OpenGateway.before(broker, cluster, config -> config.with(Advertise.SELF))) {
            gateway.gateway().drain(Duration.ofSeconds(10));

            assertThat(announced).isEmpty();
        }
    }

    @Test
    void drainingGateway_endsAConnectionThatLooksForACoordinator_beforeItsTurn() throws Exception {
        try (StandInBroker broker = new StandInBroker();
                OpenGateway gateway = OpenGateway.before(broker, cluster, config -> config.with(Advertise.SELF));
                RawClient one = new RawClient(gateway.port(0));
                RawClient other = new RawClient(gateway.port(0))) {
            // Given
            broker.answers(ApiKeys.FIND_COORDINATOR, request -> Optional.of(new FindCoordinatorResponseData()));
            assertThat(List.of(isAnswered(one), isAnswered(other), isAnswered(one)))
                    .containsOnly(true);

            // When
            CompletableFuture<Void> drained = CompletableFuture.runAsync(
                    () -> gateway.drain(Duration.ofHours(4), Duration.ofHours(1)), Threads.ONE_EACH);

            // Then
            await().until(() -> !isAnswered(one));
            await().until(() -> !isAnswered(other));
            assertThat(drained).succeedsWithin(Duration.ofSeconds(30));
        }
    }

    private static boolean isAnswered(RawClient client) throws IOException {
        try {
            client.send(
                            ApiKeys.FIND_COORDINATOR,
                            4,
                            7,
                            new FindCoordinatorRequestData().setCoordinatorKeys(List.of("g")))
                    .receive();
            return true;
        } catch (EOFException | SocketException closed) {
            return false;
        }
    }

    private static List<String> brokersAdvertisedTo(RawClient client) throws Exception {
        client.send(ApiKeys.METADATA, 12, 7, new MetadataRequestData().setTopics(null));
        MetadataResponseData answer = (MetadataResponseData) client.receive(ApiKeys.METADATA, 12);
        return answer.brokers().stream()
                .map(broker -> broker.host() + ":" + broker.port())
                .toList();
    }
}
