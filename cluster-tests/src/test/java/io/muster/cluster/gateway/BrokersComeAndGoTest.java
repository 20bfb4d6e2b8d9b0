package io.muster.cluster.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.kafka.Relay;
import io.muster.core.value.CoordinatorConfig;
import io.muster.gateway.Gateway;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.config.BrokerWatchConfig;
import io.muster.gateway.config.GatewayConfig;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.testing.TestPorts;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.protocol.ApiKeys;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A gateway's ports follow real brokers. Each broker advertises a relay, which stands for a host name that may go astray. */
@Tag("soak")
class BrokersComeAndGoTest {
    private final Map<Integer, Relay> relays = new HashMap<>();
    private final int basePort = TestPorts.findRange(2);

    @AfterEach
    void stop() {
        relays.values().forEach(Relay::close);
    }

    @ParameterizedTest
    @EnumSource(names = {"V4_4", "V3_9"})
    void port_isOpen_onlyWhileItLeadsToItsBroker(KafkaVersion version) throws Exception {
        // Given
        try (KafkaBrokers brokers = KafkaBrokers.start(
                        KafkaSetup.of(version).brokers(2), port -> relayTo(port).port());
                Gateway gateway = before(brokers)) {
            gateway.start().get(30, TimeUnit.SECONDS);
            awaitShown(0, 1);

            // When the address of broker 1 leads to broker 0
            relayTo(brokers.port(1)).redirect(brokers.port(0));
            awaitShown(0);
            relayTo(brokers.port(1)).redirect(brokers.port(1));
            awaitShown(0, 1);

            // When broker 1 is removed
            brokers.kill(1);
            awaitShown(0);

            // When it is added at another address
            brokers.move(1);
            awaitShown(0, 1);
        }
    }

    private void awaitShown(Integer... ids) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .ignoreException(UncheckedIOException.class)
                .untilAsserted(() -> {
                    for (int id = 0; id < 2; id++) {
                        int port = basePort + id;
                        if (List.of(ids).contains(id)) {
                            assertThat(metadata(port).brokers())
                                    .extracting(MetadataResponseBroker::nodeId)
                                    .containsExactlyInAnyOrder(ids);
                        } else {
                            assertThatThrownBy(() -> metadata(port)).hasCauseInstanceOf(ConnectException.class);
                        }
                    }
                });
    }

    private static MetadataResponseData metadata(int port) {
        try (RawKafka client = new RawKafka(port).waitAtMost(Duration.ofSeconds(20))) {
            return client.call(ApiKeys.METADATA, 12, new MetadataRequestData(), MetadataResponseData.class);
        }
    }

    private Relay relayTo(int port) {
        return relays.computeIfAbsent(
                port, to -> new Relay(to, () -> new Relay.Drivers(InputStream::transferTo, InputStream::transferTo)));
    }

    private Gateway before(KafkaBrokers brokers) {
        return new Gateway(
                GatewayConfig.of("127.0.0.1", "127.0.0.1", basePort),
                new BrokerClient(new UpstreamConfig(
                        List.of(brokers.bootstrap().split(",")),
                        "test",
                        Map.of(),
                        Set.of(),
                        new BrokerWatchConfig(Duration.ofMillis(500), Duration.ofSeconds(1), Optional.empty()))),
                new ScriptedGroups(),
                CoordinatorConfig.defaults("test"),
                Optional.empty());
    }
}
