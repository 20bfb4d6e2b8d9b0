package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommitCommand.Admit;
import io.muster.core.message.CommitCommand.Committer;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.Response;
import io.muster.core.message.Response.ConsumerHeartbeatResponse;
import io.muster.core.value.GroupError;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which commits need neither a decision nor a new leader's fence. */
final class RoutineCommitsTest extends RunningGroupFixture {
    private static final String RECORDED = "recorded";

    @BeforeEach
    void recordTheConnection() {
        admitAndSettle(commit("g", RECORDED, 0));
        claims.hold(BrokerOperation.Fence.class);
    }

    @Test
    void commitAndItsEnd_atRest_needNoDecision_andLeaveNothingToFence() {
        long before = decided();

        admitAndSettle(commit("g", RECORDED, 0, 1, 2));

        assertThat(decided()).isEqualTo(before);
        assertThat(hasPartitions(handOver())).isTrue();
        assertThat(claims.fenced()).isEmpty();
    }

    @Test
    void commit_thatIsNotSettled_blocksAHandOver() {
        admit(commit("g", RECORDED, 0, 1, 2));

        assertHandOverWaitsForTheFence();
    }

    @Test
    void commit_thatIsNeverSettled_isFencedAfterItsTimeout() {
        shard.ask(beat("g", "m", epoch));
        shard.run(31_000); // past the timer of the first commit
        shard.ask(beat("g", "m", epoch));
        admit(commit("g", RECORDED, 0));

        shard.run(29_900);
        assertThat(claims.fenced()).isEmpty();

        shard.run(200);
        assertThat(claims.fenced()).containsExactly("g");
    }

    @Test
    void commit_atALeaderThatWasDeposed_isNotAdmitted() {
        shard.confirms(false);

        assertThat(shard.ask(commit("g", RECORDED, 0))).isInstanceOf(Response.Refused.class);
    }

    @Test
    void commit_onAConnectionThatReplacedABusyOne_afterAFailOver_waitsForTheFence() {
        admit(commit("g", RECORDED, 0));
        admitAndSettle(commit("g", "new", 1));

        assertWaitsForANewLeadersFence("new");
    }

    @Test
    void commit_onAConnectionThatReplacedAnIdleOne_afterAFailOver_needsNoFence() {
        admitAndSettle(commit("g", "new", 1));

        failOverBehindOthers();

        admit(commit("g", "new", 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commit_withAStaleEpoch_isRefused(boolean afterFailOver) {
        if (afterFailOver) {
            failOverBehindOthers();
        }

        assertThat(shard.ask(commit("g", RECORDED, new Committer("m", "", epoch - 1), 0)))
                .isEqualTo(new Response.CommitRefused(GroupError.STALE_MEMBER_EPOCH, true));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commit_onTheRecordedConnection_afterAFailOver_needsNoFence(boolean inADecision) {
        failOverBehindOthers();
        if (inADecision) {
            var _ = shard.leader().submit(beat("g", "m", epoch));
        }

        admitAndSettle(commit("g", RECORDED, 0));

        assertThat(claims.fenced()).doesNotContain("g");
    }

    @Test
    void commit_onANewConnection_afterAFailOver_waitsForTheFence() {
        assertWaitsForANewLeadersFence("new");
    }

    @Test
    void commit_ofAMemberThatAlsoHasAProducer_afterAFailOver_waitsForTheFence() {
        admitAndSettle(commit("g", "producer", new Committer("m", "", epoch, "transaction"), 0));

        assertWaitsForANewLeadersFence(RECORDED);
    }

    @Test
    void commit_ofAGroupThatHadAnExclusiveOne_afterAFailOver_waitsForTheFence() {
        admitAndSettle(Admit.exclusive("g", "own", Set.of(new CommitCommand.TopicPartition("orders", 0))));

        assertWaitsForANewLeadersFence(RECORDED);
    }

    @Test
    void commit_onceAnExclusiveOneWasFenced_afterAFailOver_needsNoFence() {
        admitAndSettle(Admit.exclusive("g", "own", Set.of(new CommitCommand.TopicPartition("orders", 0))));
        assertWaitsForANewLeadersFence(RECORDED);
        claims.hold(BrokerOperation.Fence.class);

        failOver();

        admit(commit("g", RECORDED, 0));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void commit_afterTheRaiseToTheFloor_waitsForOneFence_whicheverLeaderMakesIt(int leaders) {
        groupIds(100).forEach(groupId -> shard.joined(groupId, "m"));
        shard.setFeatureLevel(9);

        for (int leader = 0; leader < leaders; leader++) {
            failOver();
            shard.run(10);
        }

        assertThat(shard.featureLevel()).isEqualTo(FeatureLevel.FLOOR);
        assertThat(claims.fenced()).doesNotContain("g");
        assertWaitsForTheFence(RECORDED);
        claims.hold(BrokerOperation.Fence.class);
        failOver();
        admit(commit("g", RECORDED, 0));
    }

    @Test
    void shardBelowTheFloor_writesAndDecidesNothing_untilTheVotersSupportIt() {
        shard.setFeatureLevel(FeatureLevel.FLOOR - 1);
        shard.setFloorSupported(false);
        int entries = shard.entries();
        failOver();

        CompletableFuture<Response> refused = submit(beat("g", "m", epoch));
        shard.run(5_000);

        assertThat(refused.getNow(null))
                .isInstanceOfSatisfying(
                        Response.Refused.class,
                        answer -> assertThat(answer.error()).isEqualTo(GroupError.COORDINATOR_NOT_AVAILABLE));
        assertThat(shard.entries()).isEqualTo(entries);

        shard.setFloorSupported(true);
        shard.run(1_100);

        assertThat(shard.featureLevel()).isEqualTo(FeatureLevel.FLOOR);
        assertThat(shard.ask(beat("g", "m", epoch))).isInstanceOf(ConsumerHeartbeatResponse.class);
    }

    @Test
    void raiseToTheFloor_whoseRecordsMayBeLost_isRepeated() {
        shard.setFeatureLevel(9);
        shard.nextIsLate();
        failOver();
        assertThat(shard.featureLevel()).isEqualTo(9);

        shard.run(1_100);

        assertThat(shard.featureLevel()).isEqualTo(FeatureLevel.FLOOR);
        assertWaitsForTheFence(RECORDED);
    }

    @Test
    void handOver_afterAFailOver_waitsForTheFence() {
        failOverBehindOthers();
        admitAndSettle(commit("g", RECORDED, 0));

        assertHandOverWaitsForTheFence();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commit_whoseIdentityTheBrokerRefused_leadsToAFence(boolean afterFailOver) {
        if (afterFailOver) {
            failOverBehindOthers();
        }
        Admit refused = commit("g", RECORDED, 0);
        admit(refused);

        shard.ask(new CommitCommand.Settled("g", refused.admissionId(), true));

        assertThat(claims.fenced()).contains("g");
    }

    @Test
    void commit_thatANewLeadersFenceHasOvertaken_waitsForIt_andCausesNoOther() {
        failOver();
        Admit overtaken = commit("g", RECORDED, 0);
        admit(overtaken);

        shard.ask(new CommitCommand.Settled("g", overtaken.admissionId(), true));

        assertWaitsForTheFence(RECORDED);
    }

    /** The other groups take the fences that a new leader makes at once. */
    private void failOverBehindOthers() {
        groupIds(LoadedGroups.CLAIM_CHECKS_PER_SECOND).forEach(groupId -> shard.joined(groupId, "m"));
        failOver();
        assertThat(claims.fenced()).doesNotContain("g");
    }

    private void assertWaitsForANewLeadersFence(String connection) {
        failOverBehindOthers();
        assertWaitsForTheFence(connection);
    }

    private void assertWaitsForTheFence(String connection) {
        CompletableFuture<Response> answer = submit(commit("g", connection, 0));
        assertThat(answer).isNotDone();

        claims.release();
        shard.run(10);
        assertAdmitted(answer);
        assertThat(claims.fenced()).containsOnlyOnce("g");
    }

    private void assertHandOverWaitsForTheFence() {
        CompletableFuture<Response> successor = handOver();
        assertThat(successor).isNotDone();

        claims.release();
        shard.run(10);
        assertThat(hasPartitions(successor)).isTrue();
        assertThat(claims.fenced()).containsOnlyOnce("g");
    }

    /** A successor joins, and "m" gives up a partition. Returns the answer to the successor's next heartbeat. */
    private CompletableFuture<Response> handOver() {
        int successorEpoch = shard.joined("g", "successor").memberEpoch();
        ConsumerHeartbeat heartbeat = beat("g", "m", epoch);
        Partitions<UUID> kept = ((ConsumerHeartbeatResponse) shard.ask(heartbeat)).assignment();
        shard.ask(new ConsumerHeartbeat(heartbeat.sender(), null, null, null, kept));
        return submit(beat("g", "successor", successorEpoch));
    }

    private static boolean hasPartitions(CompletableFuture<Response> answer) {
        return answer.getNow(null) instanceof ConsumerHeartbeatResponse response
                && response.assignment() != null
                && !response.assignment().isEmpty();
    }
}
