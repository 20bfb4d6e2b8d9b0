package io.muster.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.gateway.config.ConnectionLimits;
import java.io.IOException;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionQuotaTest {
    @ParameterizedTest
    @CsvSource({"1, 100", "100, 1"})
    void connectionBeyondALimit_isClosed_untilAnotherEnds(int total, int perAddress) throws Exception {
        ConnectionLimits limits = new ConnectionLimits(
                1024,
                1024,
                1,
                1024,
                1 << 20,
                new ConnectionLimits.OpenConnections(total, perAddress),
                ConnectionLimits.defaults().timeouts());
        try (StandInBroker broker = new StandInBroker();
                OpenGateway gateway = OpenGateway.before(broker, new NoGroups(), config -> config.with(limits))) {
            try (RawClient first = new RawClient(gateway.port(0))) {
                // Given
                assertIsAnswered(first);

                // When
                try (RawClient second = new RawClient(gateway.port(0))) {
                    // Then
                    assertThat(second.isClosed()).isTrue();
                    assertIsAnswered(first);
                }
            }
            await().until(() -> gateway.gateway().unfinishedConnections() == 0);
            try (RawClient third = new RawClient(gateway.port(0))) {
                assertIsAnswered(third);
            }
        }
    }

    private static void assertIsAnswered(RawClient client) throws IOException {
        assertThat(client.send(ApiKeys.API_VERSIONS, 0, 7, new ApiVersionsRequestData())
                        .receive()
                        .getInt())
                .isEqualTo(7);
    }
}
