package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.core.value.CoordinatorConfig;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.config.GatewayConfig;
import io.muster.gateway.config.UpstreamConfig;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Test;

/**
 * kafka-python waits a second for its first response, and takes a closed connection for an old broker. A refused one costs it nothing. So
 * a gateway, like a broker, opens no port before it can answer at once.
 */
final class StartingGatewayTest {
    private static final int BOOTSTRAP_DISTANCE = 1_001;

    private final int basePort = OpenGateway.freePorts();
    private final List<Integer> ports = List.of(basePort - BOOTSTRAP_DISTANCE, basePort);

    @Test
    void ports_open_onlyAfterTheGatewayHasServedAConnectionOfItsOwn() throws Exception {
        CompletableFuture<Void> rehearsing = new CompletableFuture<>();
        CompletableFuture<Void> mayAnswer = new CompletableFuture<>();
        try (StandInBroker broker = new StandInBroker();
                Gateway gateway = before(broker)) {
            broker.answers(ApiKeys.API_VERSIONS, request -> {
                if ("muster-warm-up".equals(request.clientId())) {
                    rehearsing.complete(null);
                    mayAnswer.join();
                }
                return Optional.of(StandInBroker.versions());
            });
            broker.silence();
            CompletableFuture<Void> started = gateway.start();
            assertRefused(gateway);

            broker.speak();
            rehearsing.get(30, TimeUnit.SECONDS);
            assertRefused(gateway);

            mayAnswer.complete(null);
            started.get(30, TimeUnit.SECONDS);
            assertThat(gateway.isListening()).isTrue();
            for (int port : ports) {
                try (RawClient client = new RawClient(port)) {
                    client.send(ApiKeys.API_VERSIONS, 0, 1, new ApiVersionsRequestData())
                            .receive();
                }
            }
        }
    }

    private void assertRefused(Gateway gateway) {
        assertThat(gateway.isListening()).isFalse();
        ports.forEach(
                port -> assertThatThrownBy(() -> new RawClient(port).close()).isInstanceOf(ConnectException.class));
    }

    private Gateway before(StandInBroker broker) {
        return new Gateway(
                GatewayConfig.of("127.0.0.1", "127.0.0.1", basePort),
                new BrokerClient(new UpstreamConfig(List.of("127.0.0.1:" + broker.port()), "test", Map.of())),
                new NoGroups(),
                CoordinatorConfig.defaults("test"),
                Optional.empty());
    }
}
