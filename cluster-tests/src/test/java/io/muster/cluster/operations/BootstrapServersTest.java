package io.muster.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kafka.RawKafka;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.rpc.proto.AdminWire;
import java.time.Duration;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.utils.Utils;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The address that {@code cluster status} names works at the first attempt, while the brokers still list a lost one. */
@Tag("full")
class BootstrapServersTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void printedAddress_leadsPastAHungBroker_andPastADeadOne() {
        KafkaSetup setup = KafkaSetup.of(KafkaVersion.V4_4).brokers(2).property("broker.rack", "east");
        try (KafkaBrokers brokers = KafkaBrokers.start(setup);
                MusterCluster muster = MusterCluster.startOne(brokers, "gateway:\n  rack: east\n")) {
            MusterNode node = muster.nodes().get(0);
            AdminWire.ClusterStatusResponse status = Awaitility.await()
                    .atMost(LIMIT)
                    .until(
                            () -> node.admin().clusterStatus(AdminWire.ClusterStatusRequest.getDefaultInstance()),
                            found -> found.getGatewayListenersList().stream()
                                    .anyMatch(gateway -> gateway.getRackBrokerIdsCount() == 2));
            String servers = status.getBootstrapServers();
            assertThat(node.run("cluster status").output()).contains("bootstrap.servers=" + servers);

            brokers.pause(1);
            assertEveryClientGetsMetadata(servers);
            brokers.kill(1);
            assertEveryClientGetsMetadata(servers);
        }
    }

    private static void assertEveryClientGetsMetadata(String server) {
        for (int i = 0; i < 10; i++) {
            try (RawKafka client = RawKafka.reconnecting(Utils.getPort(server)).waitAtMost(LIMIT)) {
                assertThat(client.call(ApiKeys.METADATA, 12, new MetadataRequestData(), MetadataResponseData.class)
                                .brokers())
                        .isNotEmpty();
            }
        }
    }
}
