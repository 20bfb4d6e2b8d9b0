package io.muster.bench.servers;

import io.grpc.StatusRuntimeException;
import io.muster.cluster.kafka.KafkaSetup;
import io.muster.cluster.kafka.KafkaVersion;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import io.muster.rpc.proto.AdminWire.ListGroupsRequest;
import java.time.Duration;
import org.awaitility.Awaitility;

/**
 * A broker and three nodes with one shard, of which only the first samples its groups. Only a leader samples, so moving the leadership
 * between the first two turns the sampler on and off under the same groups. Clients use the third node's gateway.
 */
public final class SamplingCluster implements AutoCloseable {
    private final MeasuredKafka kafka;
    private final MusterCluster cluster;

    public SamplingCluster() {
        // With Kafka's initial delay, the claims of 10,000 groups would take minutes.
        kafka = new MeasuredKafka(
                Contender.ONE_BROKER, KafkaSetup.of(KafkaVersion.V4_4).property(MeasuredKafka.INITIAL_DELAY, "0"));
        try {
            cluster = MusterCluster.startPrepared(kafka.brokers(), SamplingCluster::configure);
        } catch (RuntimeException e) {
            kafka.close();
            throw e;
        }
    }

    private static void configure(MusterNode node) {
        node.editConfig(text -> text.replace("advertise: all", "advertise: self")
                        .replace("\nraft:\n", "\nraft:\n  spreadLeaders: false\n")
                + "health: {enabled: " + node.id().equals("node1") + "}\n");
    }

    public MeasuredKafka kafka() {
        return kafka;
    }

    public Contender muster() {
        MusterNode gateway = cluster.nodes().get(2);
        return new Contender(
                "Muster",
                gateway.host() + ":" + gateway.gatewayPort(),
                cluster.nodes().stream().map(MeasuredMuster::process).toList());
    }

    /** Whether the node that samples leads, or the other one that is measured. */
    public boolean isLedBy(boolean sampler) {
        return cluster.awaitLeader(cluster.nodes()).equals(node(sampler));
    }

    public void handTo(boolean sampler) {
        Awaitility.await("a new leader")
                .atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .ignoreException(StatusRuntimeException.class)
                .until(() -> {
                    if (!isLedBy(sampler)) {
                        cluster.transferLeadership(node(sampler));
                    }
                    return isLedBy(sampler);
                });
    }

    /** How many different groups the leader has sampled since it began to lead. */
    public int sampledGroups() {
        return cluster.awaitLeader(cluster.nodes())
                .admin()
                .listGroups(ListGroupsRequest.newBuilder()
                        .setIncludeHealth(true)
                        .setPageSize(1)
                        .build())
                .getCounts()
                .getSampled();
    }

    private MusterNode node(boolean sampler) {
        return cluster.nodes().get(sampler ? 0 : 1);
    }

    @Override
    public void close() {
        cluster.close();
        kafka.close();
    }
}
