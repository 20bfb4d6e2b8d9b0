package io.muster.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.muster.admin.doctor.ClusterReport;
import io.muster.admin.doctor.ClusterReport.Sample;
import io.muster.admin.doctor.Diagnosis;
import io.muster.cli.client.AdminOptions.Output;
import io.muster.rpc.proto.AdminWire;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse;
import io.muster.session.GatewayWarning;
import io.muster.wire.WarningCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ClusterCommandTest {

    @Test
    void status_showsTheClaimsThatTheLeaderCounted() {
        // Given
        AdminWire.ClusterStatusResponse.Builder status = AdminWire.ClusterStatusResponse.newBuilder();
        status.addNodesBuilder().setReachable(true).addShardsBuilder().setRole("FOLLOWER");
        status.addNodesBuilder()
                .setReachable(true)
                .addShardsBuilder()
                .getClaimsBuilder()
                .setHeld(3)
                .setWaiting(2)
                .setInTrouble(1);

        // When
        var shown = show(status);

        // Then
        assertThat(shown.text())
                .containsOnlyOnce("Claims")
                .contains("Claims of shard 0: 3 held, 2 waiting, 1 in trouble");
        assertThat(shown.json()).containsOnlyOnce("claimsWaiting");
    }

    @Test
    void status_ofAHealthyCluster_exitsWithZero() {
        var shown = show(healthy());

        assertThat(shown.exitCode()).isZero();
        assertThat(shown.text()).contains("Upstream: reached by 2 of 2 gateway(s)", "Healthy");
    }

    @Test
    void status_hasAColumnOfDigests_onlyIfThereAreSome() {
        var status = healthy();
        assertThat(show(status).text()).doesNotContain("DIGEST");

        status.getNodesBuilder(0).getShardsBuilder(0).setStoreDigest("0123456789abcdef");
        assertThat(show(status).text()).contains("DIGEST", "0123456789ab");
    }

    @Test
    void status_showsEachNodesVersionAndCommit_andGuessesNone() {
        var status = healthy();
        status.getNodesBuilder(0).setNodeId("new").setVersion("0.4.0").setCommit("0123abcd");
        status.getNodesBuilder(1).setNodeId("unnamed");
        status.addNodesBuilder().setNodeId("down");

        var shown = show(status);

        assertThat(shown.text().replaceAll(" +", " ").lines())
                .containsSequence("NODE VERSION COMMIT", "new 0.4.0 0123abcd", "unnamed - -", "down - -");
        assertThat(shown.json().replaceAll("\\s", "")).contains("\"version\":\"0.4.0\"", "\"commit\":\"0123abcd\"");
    }

    @Test
    void status_withANodeDown_isUnhealthy() {
        var status = healthy();
        status.addNodesBuilder().setNodeId("c").setRpcAddress("c:7070").setTrouble("Connection refused");

        assertUnhealthy(status, "c does not answer at c:7070: Connection refused");
    }

    @Test
    void status_withASlowLeader_callsNeitherItDownNorItsShardLeaderless() {
        var status = healthy();
        status.getNodesBuilder(0).clear().setNodeId("a").setTimedOut(true).setSlow(true);
        status.getNodesBuilder(1).getShardsBuilder(0).setLeaderId("a");

        assertUnhealthy(status, "a runs, but did not answer");
    }

    @Test
    void status_withoutALeader_isUnhealthy() {
        var status = healthy();
        status.setShards(2);

        assertUnhealthy(status, "shard 1 has no leader");
    }

    @Test
    void status_withAStuckShard_isUnhealthy() {
        var status = healthy();
        status.getNodesBuilder(1)
                .setNodeId("b")
                .getShardsBuilder(0)
                .setStuckThread(AdminWire.StuckThread.getDefaultInstance());

        assertUnhealthy(status, "the thread of shard 0 is stuck on b");
    }

    @Test
    void status_withoutGateways_isUnhealthy() {
        var status = healthy();
        status.getNodesBuilderList().forEach(node -> node.setGateways(0));

        assertUnhealthy(status, "no gateway is connected");
    }

    @Test
    void status_withOneGatewayCutOffFromUpstream_isUnhealthy() {
        var status = healthy();
        status.getNodesBuilderList()
                .forEach(node -> WarningCodec.describe(
                        new GatewayWarning.Reported("a-1", GatewayWarning.UPSTREAM_UNREACHABLE), node));

        assertUnhealthy(status, "gateway a-1: upstream cannot be reached");
        assertThat(show(status).text()).contains("Upstream: reached by 1 of 2 gateway(s)");
    }

    @Test
    void status_withAFullShardThatRefusesClients_isUnhealthy_andShowsTheDoctorsRemedy() {
        var status = withLimit(
                withShardAt(99), limit("SHARD_STATE_BYTES").setRefusals(1).setLastRefusal("group g"));

        assertUnhealthy(status, "the groups of shard 0 take 99% of the 100 MB that a has for them");
        assertThat(show(status).text()).contains("muster tenants list").doesNotContain("Healthy");
        assertThat(show(status).json().replaceAll("\\s", "")).contains("\"healthy\":false", "\"check\":\"memory\"");
    }

    @Test
    void status_withAWarning_showsIt_andExitsWithZero() {
        var shown = show(withShardAt(85));

        assertThat(shown.exitCode()).isZero();
        assertThat(shown.text()).contains("take 85%").endsWith("Healthy, but see the 1 warning(s) above");
    }

    @ParameterizedTest
    @MethodSource
    void status_ofAClusterThatServesAllClients_exitsWithZero_andShowsTheFinding(
            String finding, AdminWire.ClusterStatusResponse.Builder status, NodeFactsResponse.Builder factsOfA) {
        var factsOfB = NodeFactsResponse.newBuilder().putRaftLinks("a", true).build();
        var report = new ClusterReport(
                status.build(), Map.of("a", new Sample(factsOfA.build(), 0, 0), "b", new Sample(factsOfB, 0, 0)));

        var shown =
                ClusterCommand.show(status.setDiagnosis(Diagnosis.of(report)).build());

        assertThat(shown.exitCode()).isZero();
        assertThat(shown.text()).contains(finding, "Healthy");
        assertThat(shown.json().replaceAll("\\s", "")).contains("\"healthy\":true", "\"problems\":[]");
    }

    static Stream<Arguments> status_ofAClusterThatServesAllClients_exitsWithZero_andShowsTheFinding() {
        var hung = healthy();
        hung.getNodesBuilder(1)
                .getDiskBuilder()
                .setState(AdminWire.DiskStatus.State.STATE_OK)
                .setHung(true);
        var expiring = NodeFactsResponse.newBuilder();
        expiring.addCertificatesBuilder().setValidFromMillis(-1_000_000).setExpiresAtMillis(1_000);
        var sameName = NodeFactsResponse.newBuilder().setForeignClaimsDelayClients(false);
        sameName.addForeignClaimsBuilder()
                .setKind(AdminWire.ForeignClaims.Kind.KIND_BLOCKING)
                .setCount(1);
        var full = withLimit(healthy(), limit("MAX_CONNECTIONS").setUsed(100).setMax(100));
        return Stream.of(
                arguments("expires at", healthy(), expiring),
                arguments("is cut", healthy(), NodeFactsResponse.newBuilder().putRaftLinks("b", false)),
                arguments("hangs", hung, NodeFactsResponse.newBuilder()),
                arguments("take 99%", withShardAt(99), NodeFactsResponse.newBuilder()),
                arguments("100 of 100", full, NodeFactsResponse.newBuilder()),
                arguments("another cluster", healthy(), sameName));
    }

    private static AdminWire.GatewayLimits.Use.Builder limit(String name) {
        return AdminWire.GatewayLimits.Use.newBuilder().setLimit(name);
    }

    private static AdminWire.ClusterStatusResponse.Builder withLimit(
            AdminWire.ClusterStatusResponse.Builder status, AdminWire.GatewayLimits.Use.Builder use) {
        status.getNodesBuilder(0)
                .putGatewayLimits(
                        "a-1", AdminWire.GatewayLimits.newBuilder().addUses(use).build());
        return status;
    }

    private static AdminWire.ClusterStatusResponse.Builder withShardAt(long percent) {
        var status = healthy();
        status.getNodesBuilder(0)
                .getShardsBuilder(0)
                .setStateBytes(percent << 20)
                .setStateBudgetBytes(100 << 20);
        return status;
    }

    @Test
    void status_namesTheGatewaysPorts_andTheClientsBootstrapServers() {
        var status = healthy().setBootstrapServers("muster1:18091");
        status.addGatewayListenersBuilder()
                .setHost("muster1")
                .setBootstrapPort(18_091)
                .setRack("east")
                .addRackBrokerIds(1)
                .putBrokerPorts(100_000, 28_092)
                .putBrokerPorts(1, 19_093);

        var shown = show(status);

        assertThat(shown.text())
                .containsPattern("muster1 +east \\(1 broker\\(s\\)\\) +18091 +1:19093 100000:28092")
                .contains("Clients: bootstrap.servers=muster1:18091");
        assertThat(shown.json().replaceAll("\\s", ""))
                .contains("\"bootstrapServers\":\"muster1:18091\"", "{\"id\":100000,\"port\":28092,\"inRack\":false}");
    }

    private Output show(AdminWire.ClusterStatusResponse.Builder status) {

        Map<String, Sample> facts = new HashMap<>();
        status.getNodesList().stream()
                .filter(AdminWire.NodeState::getReachable)
                .forEach(node -> facts.put(node.getNodeId(), new Sample(NodeFactsResponse.getDefaultInstance(), 0, 0)));
        return ClusterCommand.show(status.clone()
                .setDiagnosis(Diagnosis.of(new ClusterReport(status.build(), facts)))
                .build());
    }

    private void assertUnhealthy(AdminWire.ClusterStatusResponse.Builder status, String problem) {
        var shown = show(status);
        assertThat(shown.exitCode()).isEqualTo(ClusterHealth.UNHEALTHY_EXIT);
        assertThat(shown.text()).endsWith("UNHEALTHY: " + problem);
        assertThat(shown.json()).contains(problem);
    }

    private static AdminWire.ClusterStatusResponse.Builder healthy() {
        var status = AdminWire.ClusterStatusResponse.newBuilder().setShards(1);
        for (String role : List.of("LEADER", "FOLLOWER")) {
            status.addNodesBuilder()
                    .setNodeId(role.equals("LEADER") ? "a" : "b")
                    .setReachable(true)
                    .setGateways(2)
                    .addShardsBuilder()
                    .setLeaderId("a")
                    .setRole(role);
        }
        return status;
    }
}
