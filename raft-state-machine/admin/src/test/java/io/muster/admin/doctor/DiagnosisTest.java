package io.muster.admin.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.admin.doctor.ClusterReport.Sample;
import io.muster.admin.health.HealthTotals;
import io.muster.admin.nodes.NodeStatusCodec;
import io.muster.core.limit.ServiceLimit;
import io.muster.rpc.proto.AdminWire.CheckResult;
import io.muster.rpc.proto.AdminWire.CheckResult.Severity;
import io.muster.rpc.proto.AdminWire.ClaimCounts;
import io.muster.rpc.proto.AdminWire.ClusterStatusResponse;
import io.muster.rpc.proto.AdminWire.DiskStatus;
import io.muster.rpc.proto.AdminWire.Finding;
import io.muster.rpc.proto.AdminWire.ForeignClaims;
import io.muster.rpc.proto.AdminWire.GatewayListeners;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.HealthCounts;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse;
import io.muster.rpc.proto.AdminWire.NodeFactsResponse.Certificate;
import io.muster.rpc.proto.AdminWire.NodeState;
import io.muster.rpc.proto.AdminWire.ShardState;
import io.muster.rpc.proto.Wire;
import io.muster.runtime.query.ShardHealth;
import io.muster.runtime.query.ShardHealth.FailingGroup;
import io.muster.runtime.query.ShardHealth.OverdueTopics;
import io.muster.runtime.query.ShardHealth.StuckThread;
import io.muster.session.GatewayWarning;
import io.muster.wire.WarningCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Three healthy nodes a, b and c, led by a. Each test spoils something, and lists all results that are not OK. */
class DiagnosisTest {
    private final Map<String, NodeState.Builder> nodes = new TreeMap<>();
    private final Map<String, NodeFactsResponse.Builder> facts = new TreeMap<>();
    private final List<GatewayListeners> listeners = new ArrayList<>();
    private long roundTripMillis = 10;

    @BeforeEach
    void healthyCluster() {
        for (String id : List.of("a", "b", "c")) {
            nodes.put(
                    id,
                    NodeState.newBuilder()
                            .setNodeId(id)
                            .setRpcAddress(id + ":7070")
                            .setReachable(true)
                            .setVersion("1.1.0")
                            .setGateways(3)
                            .setDisk(disk(DiskStatus.State.STATE_OK, 10_000))
                            .setSupportedFeatureLevel(5)
                            .addShards(ShardState.newBuilder()
                                    .setRole("FOLLOWER")
                                    .setLeaderId("a")
                                    .setTerm(2)
                                    .setFeatureLevel(5)
                                    .setCommitIndex(5_000)
                                    .setAppliedIndex(4_990)));
            facts.put(
                    id,
                    NodeFactsResponse.newBuilder()
                            .setVersion("1.1.0")
                            .setUptimeMillis(3_600_000)
                            .putGatewayVersions("gateway", "1.1.0")
                            .putSettings("raft.warmUp", "true"));
        }
        shard("a").setRole("LEADER").setClaims(ClaimCounts.newBuilder().setHeld(7));
    }

    @Test
    void healthyCluster_hasOneOkPerCheck() {
        assertThat(results()).extracting(CheckResult::getCheck).hasSize(17).doesNotHaveDuplicates();
        assertThat(remarks()).isEmpty();
    }

    @Test
    void foreignClaims_areCountedAcrossNodes_andAreAProblemIfClientsWait() {
        ForeignClaims.Builder blocking = ForeignClaims.newBuilder().setKind(ForeignClaims.Kind.KIND_BLOCKING);
        facts.get("a")
                .setForeignClaimsDelayClients(true)
                .addForeignClaims(blocking.clone().setCount(1).addGroupIds("orders"));
        facts.get("b").addForeignClaims(blocking.setCount(7).addAllGroupIds(List.of("b", "c", "d", "e", "x")));
        facts.get("c")
                .setForeignClaimsIncomplete(true)
                .addForeignClaimsBuilder()
                .setKind(ForeignClaims.Kind.KIND_LEFT_BEHIND)
                .setCount(1)
                .addGroupIds("idle");

        assertThat(remarks())
                .satisfiesExactly(
                        first -> assertThat(first)
                                .startsWith("PROBLEM claims")
                                .endsWith("8 group(s) at the brokers: b, c, d, e, orders and others"),
                        second ->
                                assertThat(second).startsWith("WARNING claims").endsWith(": idle"),
                        third -> assertThat(third).startsWith("NOTE claims: the brokers have not described"));

        facts.values().forEach(node -> node.setForeignClaimsDelayClients(false));
        assertThat(remarks()).hasSize(3).allMatch(remark -> remark.startsWith("NOTE claims"));

        facts.get("b").setForeignClaimsDelayClients(true);
        assertThat(remarks()).first().asString().startsWith("PROBLEM claims");
    }

    @Test
    void hungDisk_isNamed_andTheNetworkIsNotBlamed() {
        nodes.get("b").getDiskBuilder().setHung(true);
        shard("b").clearLeaderId();

        assertThat(remarks()).containsExactly("PROBLEM disk: the disk of b hangs, so the node cannot write its log");
    }

    @Test
    void cutLink_isNamed_whicheverNodeIsAsked() {
        facts.get("a").putRaftLinks("b", false).putRaftLinks("c", true);
        facts.get("b").putRaftLinks("a", false).putRaftLinks("c", true);
        facts.get("c").putRaftLinks("a", true).putRaftLinks("b", true);
        assertThat(remarks()).containsExactly("PROBLEM quorum: the link between a and b is cut, although both run");

        facts.remove("a");
        nodes.get("a").setReachable(false).setTrouble("No route to host");
        assertThat(remarks())
                .filteredOn(remark -> remark.contains("quorum"))
                .containsExactly(
                        "WARNING quorum: a runs, but the node that was asked does not reach it, so it was not checked",
                        "PROBLEM quorum: the link from b to a is cut, although both run");

        facts.get("c").putRaftLinks("a", false);
        assertThat(remarks())
                .contains("PROBLEM quorum: a does not answer at a:7070: No route to host")
                .noneMatch(remark -> remark.contains("link"));
    }

    @Test
    void halfUpgradedCluster_hasOnlyANote() {
        facts.get("c").setVersion("1.0.0").putGatewayVersions("gateway", "1.0.0");
        nodes.get("c").setVersion("1.0.0").setSupportedFeatureLevel(4);
        nodes.keySet().forEach(id -> shard(id).setFeatureLevel(4));

        assertThat(remarks())
                .containsExactly(
                        "NOTE versions: the nodes differ: 1.0.0 (reads level 4) on c; 1.1.0 (reads level 5) on a, b");
    }

    @Test
    void upgradedCluster_isRemindedOfItsGatewaysAndItsLevel() {
        nodes.keySet().forEach(id -> shard(id).setFeatureLevel(4));
        facts.get("a").putGatewayVersions("edge", "1.0.0");

        assertThat(remarks())
                .containsExactly(
                        "NOTE versions: gateways differ from the nodes: 1.0.0 on edge",
                        "NOTE levels: the cluster is at feature level 4, and all nodes read 5");
    }

    @Test
    void gatewayThatIsLeftToUpgrade_isNamed_evenIfItPrintsTheVersionOfTheNodes() {
        facts.get("a").putGatewayVersions("old", "1.0.0").putGatewayVersions("alike", "1.1.0");
        nodes.get("a").putGatewayFeatureLevels("old", 4).putGatewayFeatureLevels("alike", 4);

        assertThat(remarks())
                .singleElement()
                .asString()
                .startsWith("NOTE versions: gateways differ from the nodes")
                .contains("1.0.0 on old", "a version that reads level 4 on alike");
    }

    @Test
    void illGroups_areCountedOverAllLeaders_andWarnOnlyOfAProblem() {
        facts.get("a").setGroups(groups("slow", "LAGGING", Finding.Severity.SEVERITY_WARNING));
        assertThat(remarks())
                .containsExactly("NOTE groups: of 2 group(s), 0 have a problem and 1 a warning: slow (LAGGING)");

        facts.get("b").setGroups(groups("stuck", "STUCK", Finding.Severity.SEVERITY_PROBLEM));
        assertThat(remarks())
                .containsExactly(
                        "WARNING groups: of 4 group(s), 1 have a problem and 1 a warning: stuck (STUCK), slow (LAGGING)");
    }

    @Test
    void groupsProblem_isANote_forTenMinutesAfterAnyNodesStart() {
        facts.get("a").setGroups(groups("stuck", "STUCK", Finding.Severity.SEVERITY_PROBLEM));

        facts.get("c").setUptimeMillis(599_999);
        assertThat(remarks())
                .containsExactly("NOTE groups: of 2 group(s), 1 have a problem and 0 a warning: stuck (STUCK)");

        facts.get("c").setUptimeMillis(600_000);
        assertThat(remarks()).singleElement().asString().startsWith("WARNING groups");
    }

    @Test
    void groupsProblem_isANote_whileNodesOrGatewaysRunAnotherRelease() {
        for (Runnable mix : List.<Runnable>of(
                () -> nodes.get("c").setVersion("1.2.0"),
                () -> nodes.get("c").setSupportedFeatureLevel(6),
                () -> facts.get("c").putGatewayVersions("edge", "1.0.0"),
                () -> nodes.get("c").putGatewayFeatureLevels("edge", 4))) {
            healthyCluster();
            facts.get("a").setGroups(groups("stuck", "STUCK", Finding.Severity.SEVERITY_PROBLEM));
            mix.run();

            assertThat(remarks()).allMatch(each -> each.startsWith("NOTE")).anyMatch(each -> each.contains("STUCK"));
        }
    }

    private static HealthCounts groups(String illId, String kind, Finding.Severity severity) {
        GroupListing.Builder ill = GroupListing.newBuilder().setGroupId(illId);
        ill.getHealthBuilder().getWorstBuilder().setKind(kind).setSeverity(severity);
        return HealthTotals.of(List.of(ill.build(), GroupListing.getDefaultInstance()));
    }

    @Test
    void evenNumberOfNodes_hasANote() {
        nodes.put("d", nodes.get("c").clone().setNodeId("d"));
        facts.put("d", facts.get("c"));

        assertThat(remarks()).containsExactly("NOTE quorum: 4 nodes survive no more failures than 3");
    }

    @Test
    void lostQuorum_isAProblem() {
        for (String id : List.of("a", "b")) {
            nodes.get(id).setReachable(false).setTrouble("refused").clearShards();
            facts.remove(id);
        }

        assertThat(remarks())
                .contains(
                        "PROBLEM quorum: a does not answer at a:7070: refused",
                        "PROBLEM quorum: b does not answer at b:7070: refused",
                        "PROBLEM quorum: shard 0 has no leader");
    }

    @Test
    void slowLeader_isAWarning_andItsShardHasALeader() {
        timeOut("a").setSlow(true);

        assertThat(remarks())
                .containsExactly(
                        "WARNING quorum: a runs, but did not answer in time at a:7070, so it was not checked",
                        "NOTE claims: not counted in 1 shard(s), whose leader is missing or busy");
    }

    @Test
    void silentNode_isAProblem_butIsNotToBeReplaced() {
        timeOut("b");

        assertThat(remarks())
                .containsExactly(
                        "PROBLEM quorum: b did not answer in time at b:7070: it is very slow, paused, cut off or down");
        assertThat(results()).noneMatch(result -> result.getAdvice().contains("replace"));
    }

    @Test
    void clusterInWhichAllTimeOut_isNotCalledDead() {
        List.of("a", "b", "c").forEach(id -> timeOut(id).setSlow(true));
        nodes.get("c").addShards(ShardState.getDefaultInstance()); // results() counts the shards there

        assertThat(remarks())
                .allMatch(remark -> remark.startsWith("WARNING quorum") || remark.endsWith("no node answered in time"));
        assertThat(results()).noneMatch(result -> result.getSeverity() == Severity.SEVERITY_OK);
    }

    private NodeState.Builder timeOut(String id) {
        facts.remove(id);
        return nodes.get(id)
                .clear()
                .setNodeId(id)
                .setRpcAddress(id + ":7070")
                .setTrouble("no answer in time")
                .setTimedOut(true);
    }

    @Test
    void nodeThatHasJustStarted_holdsUpTheNextStep() {
        shard("c").setLeaderId("").setTerm(1).setAppliedIndex(1_000).setCommitIndex(1_000);
        nodes.get("c").setGateways(1);

        assertThat(remarks())
                .containsExactly(
                        "WARNING quorum: c does not follow the leader of shard 0",
                        "WARNING lag: c is 4000 entries behind in shard 0",
                        "WARNING upstream: only 1 of 3 gateways are connected to c");
    }

    @Test
    void upstreamAway_isNamedOncePerGateway() {
        nodes.values()
                .forEach(node -> WarningCodec.describe(
                        new GatewayWarning.Reported("b-1", GatewayWarning.UPSTREAM_UNREACHABLE), node));
        shard("a").getClaimsBuilder().setInTrouble(2);

        assertThat(remarks())
                .containsExactly(
                        "WARNING claims: 2 claim(s) are in trouble, which can hold up commits and hand-overs",
                        "PROBLEM upstream: gateway b-1: upstream cannot be reached");
    }

    @ParameterizedTest
    @CsvSource({
        "UPSTREAM_UNREACHABLE, PROBLEM upstream: gateway b-1: steps aside",
        "WRONG_LAYOUT, PROBLEM upstream: steps aside",
        "UNCHECKED_LAYOUT, WARNING upstream: steps aside",
        "OTHER, WARNING upstream: gateway b-1: steps aside"
    })
    void gatewayWarning_isJudgedByItsKind_whateverItsWords(GatewayWarning.Kind kind, String remark) {
        var warning = new GatewayWarning.Reported("b-1", new GatewayWarning(kind, "steps aside"));
        nodes.values().forEach(node -> WarningCodec.describe(warning, node));

        assertThat(remarks()).containsExactly(remark);
    }

    @Test
    void disksAndCertificates_warnBeforeTheyAreAProblem() {
        nodes.get("a").setDisk(disk(DiskStatus.State.STATE_LOW, 500));
        nodes.get("b").setDisk(disk(DiskStatus.State.STATE_REFUSING_NEW_GROUPS, 100));
        facts.get("a").addCertificates(certificate(Certificate.Kind.KIND_NODE, 10));
        facts.get("b").addCertificates(certificate(Certificate.Kind.KIND_GATEWAY, -1));
        facts.get("c").addCertificates(certificate(Certificate.Kind.KIND_AUTHORITY, 31));

        assertThat(remarks())
                .containsExactly(
                        "WARNING disk: a has 500 MB free",
                        "PROBLEM disk: b has 100 MB free, and refuses new groups",
                        "WARNING certificates: the cluster certificate of a expires at 1970-01-11T00:00:00Z",
                        "PROBLEM certificates: the gateway's certificate of b expired at 1969-12-31T00:00:00Z");
    }

    @ParameterizedTest
    @CsvSource({
        "1, 23, ''",
        "1, 3, ''",
        "1, 2, WARNING",
        "1, 0, PROBLEM",
        "29, 695, ''",
        "90, 480, ''",
        "90, 200, WARNING",
        "730, 721, ''",
        "730, 719, WARNING",
        "730, 49, WARNING",
        "730, 47, PROBLEM"
    })
    void certificate_isJudgedByItsLifetime(int days, int hoursLeft, String severity) {
        facts.get("a").addCertificates(certificate(days, hoursLeft));

        assertThat(String.join("", remarks()).replaceFirst(" .*", "")).isEqualTo(severity);
    }

    @Test
    void node_thatAnswersBeforeItsGatewayListens_leavesNoNodeToSpare() {
        facts.get("b").setStartingOrStopping(true);

        assertThat(remarks()).containsExactly("WARNING quorum: b is starting or stopping");
    }

    @Test
    void clientsTroubles_neverMakeTheClusterUnhealthy() {
        facts.get("a")
                .addCertificates(certificate(Certificate.Kind.KIND_CLIENT, -1))
                .setKerberosTrouble("why");
        facts.get("b").setKerberosTrouble("why");

        assertThat(remarks())
                .containsExactly(
                        "NOTE upstream: Kerberos logins fail at a, b",
                        "WARNING certificates: a client's key store of a expired at 1969-12-31T00:00:00Z");
    }

    @Test
    void gatewaysWithoutARack_areNoted_onceClientsOrBrokersNameOne() {
        listeners.add(GatewayListeners.newBuilder().setHost("a").setRack("east").build());
        listeners.add(GatewayListeners.newBuilder().setHost("b").build());
        assertThat(remarks()).isEmpty();

        facts.get("a").getGroupsBuilder().setWithRacks(1);
        assertThat(remarks())
                .containsExactly(
                        "NOTE upstream: clients name racks, but gateways do not, so records may cross zones: b");

        facts.get("c").setBrokersHaveRacks(true);
        assertThat(remarks()).singleElement().asString().startsWith("NOTE upstream: the brokers name racks");

        listeners.removeLast();
        assertThat(remarks()).isEmpty();
    }

    @Test
    void certificatesNearTheirEnd_holdUpNoRestart_unlessOneHasExpired() {
        facts.get("a").setUptimeMillis(599_999).addCertificates(certificate(730, 730 * 24));
        facts.get("b").addCertificates(certificate(730, 29 * 24));
        facts.get("c").addCertificates(certificate(730, 1));
        assertThat(remarks()).hasSize(2).allMatch(remark -> remark.startsWith("NOTE certificates"));

        facts.get("c").setCertificates(0, certificate(730, -1));
        assertThat(remarks()).last().asString().startsWith("PROBLEM certificates");

        facts.get("a").setUptimeMillis(600_000);
        assertThat(remarks()).first().asString().startsWith("WARNING certificates");
    }

    @Test
    void clockThatIsAhead_isFound_butASlowAnswerIsNoSkew() {
        facts.get("b").setClockMillis(4_000);
        assertThat(remarks()).containsExactly("WARNING clocks: the clock of b is 4 s ahead of that of a");

        roundTripMillis = 4_500;
        assertThat(remarks())
                .containsExactly(
                        "NOTE quorum: a took 4 s to answer",
                        "NOTE quorum: b took 4 s to answer",
                        "NOTE quorum: c took 4 s to answer");
    }

    @Test
    void differingSetting_isNamed_butNotOneThatOthersLack() {
        facts.get("c").putSettings("raft.warmUp", "false").putSettings("raft.newKey", "1");

        assertThat(remarks()).containsExactly("NOTE configuration: raft.warmUp is false on c; true on a, b");
    }

    @Test
    void customAssignor_thatANodeLacks_isAWarning() {
        String key = "coordinator.consumer.assignors";
        facts.get("a").putSettings(key, "uniform, own (com.example.Own), range");
        facts.get("b").putSettings(key, "uniform, own (com.example.Own), range");

        assertThat(remarks())
                .containsExactly("WARNING assignors: assignor own (com.example.Own) is loaded on a, b, but not on c");

        facts.get("c").putSettings(key, "uniform, own (com.example.Own), range");
        assertThat(remarks()).isEmpty();
    }

    @Test
    void interruptedRaise_isAWarning() {
        nodes.keySet()
                .forEach(id -> nodes.get(id)
                        .addShards(shard(id).build().toBuilder().setShard(1).setFeatureLevel(4)));

        assertThat(remarks()).containsExactly("WARNING levels: the shards are at feature levels from 4 to 5");
    }

    @Test
    void stuckThread_isAProblem_onALeaderOrAFollower() {
        for (String id : List.of("a", "b")) {
            Optional<StuckThread> stuck = Optional.of(new StuckThread(id.equals("a") ? "orders" : ""));
            report(id, new ShardHealth(stuck, List.of(), Optional.empty(), 0, 0));
        }

        assertThat(remarks())
                .containsExactly(
                        "PROBLEM threads: the thread of shard 0 is stuck on a in a decision on group orders, and no other node has taken the shard over",
                        "PROBLEM threads: the thread of shard 0 is stuck on b");
    }

    @Test
    void failingGroupAndOverdueTopics_areWarnings_thatNameTheGroup() {
        report(
                "a",
                new ShardHealth(Optional.empty(), failing(1), Optional.of(new OverdueTopics(2, "orders", "g")), 0, 0));

        assertThat(remarks())
                .containsExactly(
                        "WARNING decisions: 3 decision(s) on group g0 have failed on a, the last with java.lang.StackOverflowError",
                        "WARNING topics: shard 0 gets no reports on 2 topic(s), such as orders of group g");
    }

    @Test
    void manyFailingGroups_areAProblemOfTheNode() {
        report("a", new ShardHealth(Optional.empty(), failing(40), Optional.empty(), 0, 0));

        assertThat(remarks()).hasSize(6).endsWith("PROBLEM decisions: decisions on 40 groups of shard 0 fail on a");
    }

    @Test
    void shardNearItsBudget_isMeasuredAgainstTheSmallestHeap() {
        report("a", new ShardHealth(Optional.empty(), List.of(), Optional.empty(), 85 << 20, 200 << 20));
        assertThat(remarks()).isEmpty();

        shard("b").setStateBudgetBytes(100 << 20);
        assertThat(remarks())
                .containsExactly("WARNING memory: the groups of shard 0 take 85% of the 100 MB that b has for them");

        shard("a").setStateBytes(99 << 20);
        assertThat(remarks())
                .containsExactly("PROBLEM memory: the groups of shard 0 take 99% of the 100 MB that b has for them");
    }

    @Test
    void fullGateway_isAProblemFromItsFirstRefusal_andANoteOnceItHasRoom() {
        reportLimit("g1", level("MAX_CONNECTIONS", 100, 100));
        assertThat(remarks())
                .containsExactly("NOTE limits: gateway.maxConnections at gateway g1: 100 of 100 are in use");

        reportLimit(
                "g1",
                refusals("MAX_CONNECTIONS", 1, 0, 0, "a client").setUsed(100).setMax(100));
        assertThat(remarks()).singleElement().asString().startsWith("PROBLEM limits");

        reportLimit("g1", level("MAX_CONNECTIONS", 90, 100));
        assertThat(remarks()).singleElement().asString().startsWith("NOTE limits");

        reportLimit(
                "g1",
                refusals("MAX_CONNECTIONS", 40, 2, 0, "a client").setUsed(90).setMax(100));
        assertThat(remarks()).singleElement().asString().startsWith("PROBLEM limits");

        reportLimit("g1", refusals("MAX_CONNECTIONS", 40, 2, 0, "a client"));
        assertThat(remarks())
                .containsExactly("NOTE limits: gateway.maxConnections at gateway g1: 40 refusal(s) in the last 3 min,"
                        + " the latest less than 1 min ago (a client)");
    }

    @ParameterizedTest
    @EnumSource
    void everyLimit_isFoundWithARemedy_andOneRefusalOrOldOnesAreOnlyANote(ServiceLimit limit) {
        reportLimit("g1", refusals(limit.name(), 1, 0, 0, "group g"));
        reportLimit("g2", refusals(limit.name(), 5_000, 4, 1, "group g"));

        assertThat(results())
                .filteredOn(result -> result.getCheck().equals("limits"))
                .hasSize(2)
                .allMatch(result -> result.getSeverity() == Severity.SEVERITY_NOTE)
                .noneMatch(result -> result.getAdvice().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({
        "SHARD_STATE_BYTES, WARNING",
        "OVERLOAD, WARNING",
        "REPLY_MEMORY, WARNING",
        "TENANT_LIMIT, NOTE",
        "REQUEST_BYTES, NOTE",
        "SUBSCRIBED_TOPICS, NOTE",
        "OF_A_LATER_RELEASE, NOTE"
    })
    void manyRefusals_areAWarning_unlessTheClientHasCausedThemForItself(String limit, String severity) {
        reportLimit("g1", refusals(limit, 5_000, 0, 0, "group g"));

        assertThat(remarks()).singleElement().asString().startsWith(severity + " limits");
    }

    @Test
    void manyGatewaysAtOneLimit_areNotAllNamed_butTheWorstIs() {
        IntStream.range(0, 20).forEach(n -> reportLimit("g" + n, level("OPEN_FILES", 80, 100)));
        reportLimit("z", level("OPEN_FILES", 100, 100));

        assertThat(remarks())
                .hasSize(6)
                .startsWith("PROBLEM limits: the limit on open files at gateway z: 100 of 100 are in use")
                .endsWith("NOTE limits: 16 more gateway(s) report the limit on open files");
    }

    private void reportLimit(String gatewayId, Wire.Limits.Use.Builder use) {
        Wire.Limits report = Wire.Limits.newBuilder().addUses(use).build();
        nodes.values().forEach(node -> node.putGatewayLimits(gatewayId, NodeStatusCodec.encode(report)));
    }

    private static Wire.Limits.Use.Builder level(String limit, long used, long max) {
        return Wire.Limits.Use.newBuilder().setLimit(limit).setUsed(used).setMax(max);
    }

    private static Wire.Limits.Use.Builder refusals(
            String limit, long count, int firstMinutesAgo, int lastMinutesAgo, String lastRefusal) {
        return Wire.Limits.Use.newBuilder()
                .setLimit(limit)
                .setRefusals(count)
                .setFirstMinutesAgo(firstMinutesAgo)
                .setLastMinutesAgo(lastMinutesAgo)
                .setLastRefusal(lastRefusal);
    }

    private static List<FailingGroup> failing(int groups) {
        return IntStream.range(0, groups)
                .mapToObj(number -> new FailingGroup("g" + number, 3, StackOverflowError.class.getName()))
                .toList();
    }

    private void report(String node, ShardHealth health) {
        shard(node).mergeFrom(NodeStatusCodec.encode(health).build());
    }

    private ShardState.Builder shard(String node) {
        return nodes.get(node).getShardsBuilder(0);
    }

    private static DiskStatus.Builder disk(DiskStatus.State state, long freeMegabytes) {
        return DiskStatus.newBuilder().setState(state).setFreeBytes(freeMegabytes << 20);
    }

    private static Certificate.Builder certificate(Certificate.Kind kind, int days) {
        return Certificate.newBuilder()
                .setKind(kind)
                .setValidFromMillis(Duration.ofDays(days - 730L).toMillis())
                .setExpiresAtMillis(Duration.ofDays(days).toMillis());
    }

    private static Certificate.Builder certificate(int days, int hoursLeft) {
        Duration left = Duration.ofHours(hoursLeft);
        return Certificate.newBuilder()
                .setKind(Certificate.Kind.KIND_NODE)
                .setValidFromMillis(left.minusDays(days).toMillis())
                .setExpiresAtMillis(left.toMillis());
    }

    private List<CheckResult> results() {
        ClusterStatusResponse.Builder status =
                ClusterStatusResponse.newBuilder().setShards(nodes.get("c").getShardsCount());
        nodes.values().forEach(status::addNodes);
        status.addAllGatewayListeners(listeners);
        Map<String, Sample> samples = new TreeMap<>();
        facts.forEach((id, each) -> samples.put(id, new Sample(each.build(), 0, roundTripMillis)));
        return Diagnosis.of(new ClusterReport(status.build(), samples)).getResultsList();
    }

    private List<String> remarks() {
        return results().stream()
                .filter(result -> result.getSeverity() != Severity.SEVERITY_OK)
                .map(result -> "%s %s: %s"
                        .formatted(
                                result.getSeverity().name().replace("SEVERITY_", ""),
                                result.getCheck(),
                                result.getSummary()))
                .toList();
    }
}
