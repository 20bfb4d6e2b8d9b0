package io.muster.admin.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.muster.admin.AdminNode;
import io.muster.core.GroupStory;
import io.muster.core.streams.StreamsStoryScript;
import io.muster.rpc.RpcServer;
import io.muster.rpc.client.AdminPeers.Peer;
import io.muster.rpc.proto.AdminServiceGrpc;
import io.muster.rpc.proto.AdminWire.ApproveTopologyRequest;
import io.muster.rpc.proto.AdminWire.DescribeTopologyRequest;
import io.muster.rpc.proto.AdminWire.GroupTopology;
import io.muster.rpc.proto.AdminWire.RollBackTopologyRequest;
import io.muster.rpc.proto.AdminWire.RollBackTopologyResponse;
import io.muster.rpc.proto.AdminWire.TopologyDifference;
import io.muster.rpc.proto.AdminWire.TopologyDifference.Verdict;
import io.muster.rpc.proto.AdminWire.TopologyVersion;
import io.muster.rpc.proto.AdminWire.TopologyVersion.State;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client of node a steers the versions of a group that the real core decides at node b. */
class TopologyCallsTest {
    private static final String GROUP = GroupStory.GROUP;

    private final StreamsStoryScript script = new StreamsStoryScript();
    private RpcServer old;
    private AdminNode a;
    private AdminNode b;

    @BeforeEach
    void start() throws IOException {
        old = new RpcServer(0, List.of(new AdminServiceGrpc.AdminServiceImplBase() {}));
        b = new AdminNode("b", "b");
        a = new AdminNode("a", "b", b.peer(), new Peer("old", "127.0.0.1", old.port()));
        b.story = Optional.of(script.story());
        play("""
            topology First 0 0(foo +counts)
            topology Added 0 0(foo +counts +latest)
            topology Renamed 0 0(foo +totals +latest)
            > topics foo=2 counts=2 latest=2 totals=2
            > config streams.initial.rebalance.delay.ms=0
            """);
    }

    @AfterEach
    void stop() {
        a.close();
        b.close();
        old.close();
    }

    @Test
    void describe_inMidRoll_showsWhoRunsEachVersion_andWhatAProposalWouldLose() {
        rollAndPropose();

        GroupTopology topology = describe();

        assertThat(topology.getPolicy()).isEqualTo("compatible");
        assertThat(topology.getCurrentVersion()).isEqualTo(1);
        assertThat(topology.getVersionsList())
                .extracting(TopologyVersion::getVersion, TopologyVersion::getState, TopologyCallsTest::memberIds)
                .containsExactly(
                        tuple(0, State.STATE_OLD, List.of("m1")),
                        tuple(1, State.STATE_CURRENT, List.of("m2")),
                        tuple(2, State.STATE_PROPOSED, List.of()));
        assertThat(topology.getDifferencesList())
                .extracting(
                        TopologyDifference::getFromVersion,
                        TopologyDifference::getToVersion,
                        TopologyDifference::getVerdict)
                .containsExactly(tuple(0, 1, Verdict.VERDICT_COMPATIBLE), tuple(1, 2, Verdict.VERDICT_NEEDS_APPROVAL));
        assertThat(topology.getDifferences(1).getLossesList())
                .singleElement()
                .asString()
                .contains("counts", "totals");
    }

    @Test
    void describe_afterALaterVersionBecameCurrent_noLongerComparesTheProposal() {
        play("> join m1 First p1\n> join m3 Renamed p3\n> join m2 Added p2");

        assertThat(describe().getVersions(1).getState()).isEqualTo(State.STATE_PROPOSED);
        assertThat(describe().getDifferencesList())
                .extracting(TopologyDifference::getToVersion)
                .containsExactly(2);
    }

    @Test
    void describe_ofTwoVersions_hasOnlyTheirDifference() {
        rollAndPropose();
        DescribeTopologyRequest.Builder request =
                DescribeTopologyRequest.newBuilder().setGroupId(GROUP).setFromVersion(1);

        assertThatThrownBy(() -> a.stub().describeTopology(request.build()))
                .hasMessageContainingAll("INVALID_ARGUMENT", "two versions");
        assertThatThrownBy(
                        () -> a.stub().describeTopology(request.setToVersion(9).build()))
                .hasMessageContainingAll("INVALID_ARGUMENT", "no version 9", "0, 1, 2");
        assertThat(a.stub().describeTopology(request.setToVersion(0).build()).getDifferencesList())
                .flatExtracting(TopologyDifference::getChangesList)
                .containsExactly("Subtopology 0 no longer has changelog latest.");
    }

    @Test
    void approve_letsTheNextJoinThrough_andMustNameAVersion() {
        rollAndPropose();
        ApproveTopologyRequest.Builder request =
                ApproveTopologyRequest.newBuilder().setGroupId(GROUP);

        assertThatThrownBy(() -> a.stub().approveTopology(request.build())).hasMessageContaining("name the version");
        assertThatThrownBy(() -> a.stub().approveTopology(request.setVersion(-1).build()))
                .hasMessageContainingAll("INVALID_ARGUMENT", "no version -1");
        var _ = a.stub().approveTopology(request.setVersion(2).build());

        assertThat(describe().getVersions(2).getApproved()).isTrue();
        play("> join m3 Renamed p3");
        assertThat(describe().getCurrentVersion()).isEqualTo(2);
    }

    @Test
    void rollBack_namesTheVersionThatIsCurrentAfterIt() {
        rollAndPropose();

        RollBackTopologyResponse response = rollBack();

        assertThat(response.hasCurrentVersion()).isTrue();
        assertThat(response.getCurrentVersion()).isZero();
        assertThat(response.getRolledBackVersionsList()).containsExactly(1);
        assertThat(describe().getVersions(1).getState()).isEqualTo(State.STATE_ROLLED_BACK);
    }

    @Test
    void rollBack_whoseResultCannotBeRead_stillSucceeds_soThatNobodyRepeatsIt() {
        rollAndPropose();
        b.givesSnapshots = false;

        assertThat(rollBack().hasCurrentVersion()).isFalse();

        b.givesSnapshots = true;
        assertThat(describe().getCurrentVersion()).isZero();
    }

    @Test
    void group_thatIsAbsentOrReset_hasNoVersion() {
        assertThatThrownBy(this::describe).hasMessageContaining("NOT_FOUND");

        play("> join m1 First p1\n> leave m1\n> reset");

        assertThat(describe().hasCurrentVersion()).isFalse();
        assertThat(describe().getVersionsList()).isEmpty();
    }

    @Test
    void leaderOfAnOlderRelease_isNamed() {
        a.leaderId = "old";

        assertThatThrownBy(this::describe).hasMessageContainingAll("node old leads", "finish the upgrade");
        assertThatThrownBy(this::rollBack).hasMessageContainingAll("node old leads", "finish the upgrade");
    }

    private void rollAndPropose() {
        play("> join m1 First p1\n> join m2 Added p2\n> join m3 Renamed p3");
    }

    private void play(String steps) {
        synchronized (script.story()) {
            var _ = script.play(steps);
        }
    }

    private GroupTopology describe() {
        return a.stub()
                .describeTopology(
                        DescribeTopologyRequest.newBuilder().setGroupId(GROUP).build());
    }

    private RollBackTopologyResponse rollBack() {
        return a.stub()
                .rollBackTopology(
                        RollBackTopologyRequest.newBuilder().setGroupId(GROUP).build());
    }

    private static List<String> memberIds(TopologyVersion version) {
        return version.getMembersList().stream()
                .map(TopologyVersion.Member::getMemberId)
                .toList();
    }
}
