package io.muster.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.KafkaBrokers;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.kit.MonitoredNode;
import io.muster.cluster.kit.StoppedBroker;
import io.muster.cluster.kit.Workload;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The only broker is stopped (SIGSTOP) for longer than sessions last, under consumers that commit and a Streams application. */
@Tag("soak")
class StoppedBrokerTest {
    private static final String METRICS_OF_THE_WORKLOAD = """
            muster_gateway_requests_total{api_key="FETCH",outcome="passed"}
            muster_gateway_request_duration_seconds_sum{api_key="CONSUMER_GROUP_HEARTBEAT",outcome="answered"}
            muster_gateway_upstream_received_bytes_total
            muster_gateway_upstream_sent_bytes_total
            muster_coordinator_heartbeats_total{outcome="accepted",shard="0"}
            muster_coordinator_admissions_total{outcome="granted",shard="0"}
            muster_coordinator_rebalances_total{reason="joined",shard="0"}
            muster_coordinator_groups{protocol="consumer",shard="0",state="stable"}
            muster_coordinator_groups{protocol="streams",shard="0",state="stable"}
            muster_coordinator_claims{shard="0",status="held"}
            muster_raft_leader_changes_total{shard="0"}
            muster_raft_commit_duration_seconds_sum{shard="0"}
            muster_raft_log_size_bytes{shard="0"}
            muster_store_size_bytes{shard="0"}
            """;

    @TempDir
    static Path stateDir;

    @Test
    void brokerStoppedForSeveralSessions_costsNobodyItsPlace_andShowsInMonitoring()
            throws ExecutionException, InterruptedException {
        MonitoredNode monitored = new MonitoredNode();
        try (KafkaBrokers brokers = KafkaBrokers.start(KafkaSetup.withoutModernGroups(KafkaVersion.V4_4));
                MusterCluster muster =
                        MusterCluster.startOneProcess(brokers, StoppedBroker.SHORT_SESSIONS + monitored.config());
                Workload workload = Workload.start(brokers, muster, Workload.Names.of("stopped"), stateDir)) {
            // Given
            Workload.Groups before = workload.groups();
            MusterNode node = muster.nodes().get(0);
            monitored.awaitUpstream(node, true);

            // When
            StoppedBroker.forSeveralSessions(brokers, 0, () -> monitored.awaitUpstream(node, false));

            // Then
            workload.write(300);
            workload.awaitProcessed();
            workload.assertNobodyNoticed(before);
            monitored.awaitUpstream(node, true);
            monitored.awaitPositive(METRICS_OF_THE_WORKLOAD);
            assertThat(node.said())
                    .containsOnlyOnce("\"message\":\"Muster is ready\"")
                    .contains("\"quorum\":\"led by node1\"", "\"upstream\":\"1 broker(s)\"", ":" + node.gatewayPort())
                    .containsSubsequence("upstream cannot be reached", "upstream is back");
            assertThat(node.checkConfig().output())
                    .contains("is valid.", "with brokers [0].")
                    .doesNotContain("Warning");
        }
    }
}
