package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static io.muster.runtime.SampleHeartbeats.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.cluster.ClusterIdentity;
import io.muster.core.SampleCommits;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.ConsumerCommand;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.GroupInspection;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.message.Response.ConsumerHeartbeatResponse;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.Response.StreamsHeartbeatResponse;
import io.muster.core.message.StreamsCommand;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;
import io.muster.core.value.member.ShardTime;
import io.muster.runtime.log.ProposalOutcome;
import io.muster.runtime.query.GroupSummary;
import io.muster.runtime.query.ShardCounters;
import io.muster.runtime.query.ShardCounters.Count;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ShardLeaderTest {
    private final ShardFixture shard = new ShardFixture();

    @Test
    void command_withoutLeadership_isRefused() {
        CompletableFuture<Response> answer = shard.leader().submit(join("g", "m"));
        shard.run(10);

        assertThat(answer).isCompletedWithValueMatching(ShardLeaderTest::isNotCoordinator);
    }

    @Test
    void join_getsItsAssignment_inTwoEntriesAtMost() {
        shard.lead();
        int before = shard.entries();

        ConsumerHeartbeatResponse joined = shard.joined("g", "m");

        assertThat(joined.memberEpoch()).isPositive();
        assertThat(shard.entries() - before).isLessThanOrEqualTo(2);
        assertThat(shard.leader().counters().get(Count.ENTRIES)).isEqualTo(shard.entries());
    }

    @Test
    void repeatedKeepAlive_carriesTheRevocationWhoseAnswerWasLost() {
        // Given
        shard.lead();
        int epoch = shard.joined("g", "m").memberEpoch();
        shard.run(2_000);
        shard.joined("g", "other");
        var lost = (ConsumerHeartbeatResponse) shard.ask(beat("g", "m", epoch));

        // When
        shard.lead();
        var repeated =
                (ConsumerHeartbeatResponse) shard.ask(beat("g", "m", epoch).asRepeatedKeepAlive());

        // Then
        assertThat(repeated.assignment()).isNotNull().isEqualTo(lost.assignment());
    }

    @Test
    void repeatedStreamsKeepAlive_carriesTheRevocationWhoseAnswerWasLost() {
        // Given
        shard.lead();
        int joinEpoch = askStreams(streams("m", 0)).memberEpoch();
        shard.run(5_000);
        int epoch = askStreams(streams("m", joinEpoch).asKeepAlive()).memberEpoch();
        askStreams(streams("other", 0));
        StreamsHeartbeat keepAlive = streams("m", epoch).asKeepAlive();
        StreamsHeartbeatResponse lost = askStreams(keepAlive);

        // When
        shard.lead();

        // Then
        assertThat(askStreams(keepAlive.asRepeatedKeepAlive()).assignment())
                .isNotNull()
                .isEqualTo(lost.assignment());
        assertThat(askStreams(keepAlive).assignment()).isNull();
    }

    private StreamsHeartbeatResponse askStreams(StreamsHeartbeat heartbeat) {
        return (StreamsHeartbeatResponse) shard.ask(heartbeat);
    }

    private static StreamsHeartbeat streams(String memberId, int epoch) {
        return SampleHeartbeats.streams("g", memberId, epoch, "orders");
    }

    @Test
    void isDrained_onlyOnceTheLogHasAnswered() {
        // Given
        shard.lead();
        shard.joined("g", "m");
        shard.holdOutcomes();
        CompletableFuture<Response> join = shard.leader().submit(join("g", "other"));
        shard.run(5);

        // When
        CompletableFuture<Boolean> during = shard.leader().isDrained();
        shard.run(5);
        shard.letOutcomesGo();
        shard.run(5);
        CompletableFuture<Boolean> afterwards = shard.leader().isDrained();
        shard.run(5);

        // Then
        assertThat(during).isCompletedWithValue(false);
        assertThat(afterwards).isCompletedWithValue(true);
        assertThat(join).isDone();
    }

    @Test
    void tenThousandHeartbeatsThatChangeNothing_addNothingToTheLog() {
        shard.lead();
        int epoch = shard.joined("g", "m").memberEpoch();
        shard.runUntilFenced("g");
        int entries = shard.entries();

        for (int i = 0; i < 10_000; i++) {
            assertThat(shard.ask(beat("g", "m", epoch))).isInstanceOf(ConsumerHeartbeatResponse.class);
        }

        assertThat(shard.entries()).isEqualTo(entries);
        ShardCounters counts = shard.leader().counters();
        assertThat(counts.get(Count.QUIET_DECISIONS) + counts.get(Count.REUSED_ANSWERS))
                .isGreaterThanOrEqualTo(10_000);
    }

    @Test
    void settledCommit_isTakenWithoutAskingWhetherTheNodeStillLeads() {
        // Given
        shard.lead();
        int epoch = shard.joined("g", "m").memberEpoch();
        shard.confirms(false);

        // When
        CompletableFuture<Response> settled = shard.leader().submit(new CommitCommand.Settled("g", "admission", false));
        shard.run(1);
        CompletableFuture<Response> heartbeat = shard.leader().submit(beat("g", "m", epoch));
        shard.run(1);

        // Then
        assertThat(settled).isCompletedWithValue(new Response.Done());
        assertThat(heartbeat).isCompletedWithValueMatching(ShardLeaderTest::isNotCoordinator);
    }

    @Test
    void groupsThatAreDecidedTogether_shareOneEntry() {
        shard.lead();
        int before = shard.entries();

        List<CompletableFuture<Response>> answers = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            answers.add(shard.leader().submit(join("g" + i, "m")));
        }
        shard.run(1_000);

        assertThat(answers).allMatch(CompletableFuture::isDone);
        assertThat(shard.entries() - before).isLessThan(10);
    }

    @Test
    void quietReply_isRefused_whenLeadershipCannotBeConfirmed() {
        shard.lead();
        int epoch = shard.joined("g", "m").memberEpoch();

        shard.confirms(false);
        Response answer = shard.ask(beat("g", "m", epoch));
        shard.confirms(true);

        assertThat(answer).matches(ShardLeaderTest::isNotCoordinator);
        assertThat(shard.ask(beat("g", "m", epoch))).isInstanceOf(ConsumerHeartbeatResponse.class);
    }

    @Test
    void stepDown_answersWhatIsPending_andForgetsEverything() {
        shard.lead();
        shard.holdOutcomes();
        CompletableFuture<Response> answer = shard.leader().submit(join("g", "m"));
        shard.run(1);
        assertThat(answer).isNotDone();

        shard.leader().leaderLost();
        shard.letOutcomesGo();
        shard.run(10);

        assertThat(answer).isCompletedWithValueMatching(ShardLeaderTest::isNotCoordinator);
    }

    @Test
    void reportsForAGroupThatIsGone_areAnswered() {
        shard.lead();
        Command patterns = new ConsumerCommand.PatternsResolved("gone", new TreeMap<>());
        Command topics = new StreamsCommand.InternalTopicsReported("gone", new TreeMap<>());
        Command ends = new StreamsCommand.EndOffsetsRead("gone", List.of());

        assertThat(List.of(shard.ask(patterns), shard.ask(topics), shard.ask(ends)))
                .containsOnly(new Response.Done());
    }

    @Test
    void reportsForAGroupOfAnotherType_areAnswered() {
        shard.lead();
        shard.joined("g", "m");

        assertThat(shard.ask(new StreamsCommand.EndOffsetsRead("g", List.of()))).isEqualTo(new Response.Done());
        assertThat(shard.ask(new StreamsCommand.InternalTopicsReported("g", new TreeMap<>())))
                .isEqualTo(new Response.Done());
    }

    @Test
    void join_whoseMemberAndGroupGoInTheSameDecision_isAnswered() {
        shard.lead();
        shard.joined("g", "m");

        CompletableFuture<Response> join = shard.leader().submit(join("g", "m"));
        CompletableFuture<Response> remove = shard.leader()
                .submit(new GroupCommand.RemoveMembers("g", List.of(new GroupCommand.MemberKey("m", "")), true));
        CompletableFuture<Response> delete = shard.leader().submit(new GroupCommand.Delete("g"));
        shard.run(100);

        assertThat(join).isDone();
        assertThat(remove).isDone();
        assertThat(delete).isDone();
    }

    @Test
    void joinThatWaitsForTopics_isAnsweredAtItsDeadline() {
        shard.lead();
        shard.topicsAreSilent();

        CompletableFuture<Response> answer = shard.leader().submit(join("g", "m"));
        shard.run(CoordinatorConfig.defaults("test").maxWaitMillis() + 600);

        assertThat(answer).isDone();
    }

    @Test
    void join_ofANewGroup_outwaitsASlowLook_butNotASilentOne() {
        shard.lead();
        shard.claimsTake(6_000);
        CompletableFuture<Response> slow = shard.leader().submit(join("slow", "m"));
        shard.run(100);
        shard.claimsTake(60_000);
        CompletableFuture<Response> silent = shard.leader().submit(join("silent", "m"));

        shard.run(9_000);

        assertThat(slow).isCompletedWithValueMatching(ConsumerHeartbeatResponse.class::isInstance);
        assertThat(silent).isCompletedWithValueMatching(Response.Refused.class::isInstance);
    }

    @Test
    void ownedGroups_areAnnounced_whenTheyComeAndGo() {
        shard.lead();
        int epoch = shard.joined("g", "m").memberEpoch();
        assertThat(shard.owned()).containsExactly("g");

        shard.ask(beat("g", "m", ConsumerHeartbeat.LEAVE_EPOCH));
        assertThat(epoch).isPositive();
        shard.ask(new GroupCommand.Delete("g"));

        assertThat(shard.owned()).isEmpty();
    }

    @Test
    void list_showsGroupsInMemoryAndInTheStore() {
        shard.lead();
        shard.joined("a", "m");
        shard.joined("b", "m");
        shard.leader().leaderLost();
        shard.lead();
        shard.joined("c", "m");

        CompletableFuture<List<GroupSummary>> list = shard.leader().listGroups();
        shard.run(10);

        assertThat(list.getNow(List.of())).extracting(GroupSummary::groupId).containsExactly("a", "b", "c");
        assertThat(list.getNow(List.of()))
                .allSatisfy(group -> assertThat(group.type()).isEqualTo(GroupType.CONSUMER));
    }

    @Test
    void list_thatCannotBeMade_failsInsteadOfShowingNoGroups() {
        assertThatThrownBy(shard::list).hasMessageContaining("does not lead");

        shard.lead();
        shard.joined("g", "m");
        shard.confirms(false);
        assertThatThrownBy(shard::list).hasMessageContaining("does not lead");

        shard.confirms(true);
        shard.breakStoreFor("g");
        shard.lead();
        assertThatThrownBy(shard::list).hasMessageContaining("made to fail");
    }

    @Test
    void describe_ofAMissingGroup_leavesNothingInMemory() {
        shard.lead();
        int before = shard.entries();

        Response answer = shard.ask(new GroupCommand.Describe("nobody", GroupType.CONSUMER));

        assertThat(answer).isNotInstanceOf(GroupDescription.class);
        assertThat(shard.entries()).isEqualTo(before);
    }

    @Test
    void newShard_startsAtTheLevelOfItsFirstLeader() {
        assertThat(shard.featureLevel()).isEqualTo(FeatureLevel.FIRST);

        shard.lead();

        assertThat(shard.featureLevel()).isEqualTo(FeatureLevel.SUPPORTED);
    }

    @Test
    void newShard_isFoundedOnce_andGetsAMarkForEachLeadership() {
        // When
        shard.lead();
        ClusterIdentity founded = shard.identity().orElseThrow();
        shard.lead();

        // Then
        assertThat(founded).isEqualTo(new ClusterIdentity("test", "incarnation", 1, List.of("1")));
        assertThat(shard.identity()).contains(founded);
        assertThat(shard.claimMarks()).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void featureLevel_isRaisedByTheLeaderOnly_andNoFurtherThanItKnows() {
        assertThat(raised(FeatureLevel.FIRST)).matches(ShardLeaderTest::isNotCoordinator);
        shard.lead();

        assertThat(raised(FeatureLevel.SUPPORTED)).isEqualTo(new Response.Done());
        assertThat(raised(FeatureLevel.SUPPORTED + 1)).isInstanceOf(Refused.class);
        assertThat(shard.joined("g", "m").memberEpoch()).isPositive();
    }

    private Response raised(int level) {
        CompletableFuture<Response> answer = shard.leader().raiseFeatureLevel(level);
        shard.run(10);
        return answer.join();
    }

    @Test
    void firstCommitByAConnection_isAnnouncedToGateways_evenIfItNeverSettles() {
        // Given
        shard.lead();
        int epoch = shard.joined("g", "m").memberEpoch();
        shard.run(10_000);

        // When
        shard.ask(commit("c1", epoch));
        shard.ask(commit("c1", epoch));
        shard.nextOutcome(new ProposalOutcome.Unknown("no answer"));
        shard.ask(commit("c2", epoch));

        // Then
        assertThat(shard.recorded()).containsExactly(new ShardTime(0, 1, 1), new ShardTime(0, 1, 2));
    }

    @Test
    void newLeader_hasFencedAGroupWithMembers_beforeAnybodyWaitsForIt() {
        // Given
        shard.lead();
        shard.joined("g", "m");
        shard.run(10_000);

        // When
        shard.lead();
        shard.run(500);

        // Then
        assertThat(shard.ask(new OperatorCommand.Inspect("g")))
                .isInstanceOfSatisfying(
                        GroupInspection.class,
                        inspection -> assertThat(inspection.claim()).isEqualTo("held as claim-of-g, generation 1"));
    }

    private static CommitCommand commit(String connection, int epoch) {
        return SampleCommits.admit(connection, connection, "m", epoch);
    }

    private static boolean isNotCoordinator(Response response) {
        return response instanceof Refused refused && refused.error() == GroupError.NOT_COORDINATOR;
    }
}
