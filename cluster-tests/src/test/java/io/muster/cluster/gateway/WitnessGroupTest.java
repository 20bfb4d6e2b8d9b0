package io.muster.cluster.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.SharedKafka;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.serving.WitnessGroup;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Gateways that share nothing but a real broker. */
class WitnessGroupTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    @RegisterExtension
    static final SharedKafka OLD = new SharedKafka(KafkaSetup.of(KafkaVersion.V3_9));

    @RegisterExtension
    static final SharedKafka NEW = new SharedKafka(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void question_isAnsweredOnlyByAGatewayOfTheSamePool_andLeavesNoMember(boolean old) {
        String bootstrap = (old ? OLD : NEW).brokers().bootstrap();
        try (BrokerClient client = new BrokerClient(new UpstreamConfig(List.of(bootstrap), "asking", Map.of()));
                Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap))) {
            // Given
            WitnessGroup isolated = witness(client, "");
            WitnessGroup peer = witness(client, "");
            WitnessGroup balanced = witness(client, "balancer:19092");
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .during(Duration.ofSeconds(1))
                    .untilAsserted(() -> {
                        balanced.answer();
                        assertThat(isolated.ask("gateway"))
                                .as("answered by another pool")
                                .isFalse();
                        assertThat(members(admin)).isOne();
                    });

            // When
            await().atMost(LIMIT).untilAsserted(() -> {
                peer.answer();
                assertThat(isolated.ask("gateway"))
                        .as("answered by the same pool")
                        .isTrue();
            });

            // Then
            await().atMost(LIMIT).untilAsserted(() -> assertThat(members(admin)).isZero());
        }
    }

    private static WitnessGroup witness(BrokerClient client, String pool) {
        return new WitnessGroup(client, client.brokers(), client.config().claimName(), pool);
    }

    private static int members(Admin admin) throws Exception {
        String groupId = "muster-asking-witness";
        return admin.describeClassicGroups(List.of(groupId))
                .all()
                .get()
                .get(groupId)
                .members()
                .size();
    }
}
