package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Response;
import io.muster.core.message.Response.ConsumerHeartbeatResponse;
import io.muster.core.message.Response.Refused;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupError;
import io.muster.runtime.log.ProposalOutcome.Unknown;
import io.muster.runtime.query.ShardCounters.Count;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What fails on the leader's thread harms neither the other groups nor the leadership. */
final class LeaderFaultsTest {
    private static final long SESSION_MILLIS =
            CoordinatorConfig.defaults("test").consumer().sessionTimeoutMillis();

    private final ShardFixture shard = new ShardFixture();

    @Test
    void groupThatFails_onceItsChangeIsApplied_leavesTheOthersOfTheEntryAlone() {
        // Given
        shard.lead();

        // When
        CompletableFuture<Response> failing = shard.leader().submit(join(ShardFixture.UNANNOUNCED, "m"));
        CompletableFuture<Response> other = shard.leader().submit(join("z", "m"));
        shard.run(100);

        // Then
        assertThat(failing)
                .isCompletedWithValueMatching(answer ->
                        answer instanceof Refused refused && refused.error() == GroupError.COORDINATOR_NOT_AVAILABLE);
        assertThat(other).isCompletedWithValueMatching(answer -> answer instanceof ConsumerHeartbeatResponse);
        assertThat(shard.joined(ShardFixture.UNANNOUNCED, "m").memberEpoch()).isPositive();
    }

    @Test
    void storeThatFails_whenALeadershipBegins_doesNotEndTheRounds() {
        // Given
        shard.lead();
        shard.joined("g", "m");
        shard.leader().leaderLost();

        // When
        shard.failStoreOnce();
        shard.lead();
        shard.run(2 * SESSION_MILLIS);

        // Then
        assertThat(shard.members("g")).isEmpty();
        assertThat(shard.claimMarks()).hasSize(2);
    }

    @Test
    void firstEntry_ofUnknownOutcome_isProposedAgain_andNothingIsDecidedBefore() {
        // Given
        shard.nextIsLate();
        shard.lead();

        // When
        CompletableFuture<Response> join = shard.leader().submit(join("g", "m"));
        shard.run(500);

        // Then
        assertThat(join).isNotDone();
        assertThat(shard.records("g")).isEmpty();
        shard.run(2_000);
        assertThat(shard.identity()).isPresent();
        assertThat(shard.claimMarks()).hasSize(1);
        assertThat(join).isCompletedWithValueMatching(answer -> answer instanceof ConsumerHeartbeatResponse);
    }

    @Test
    void commandsThatArrive_whileTheFirstEntryIsUnderWay_areRefusedWithIt() {
        // Given
        shard.holdOutcomes();
        shard.nextOutcome(new Unknown("no answer"));
        shard.lead();
        CompletableFuture<Response> join = shard.leader().submit(join("g", "m"));
        shard.run(100);
        assertThat(join).isNotDone();

        // When
        shard.letOutcomesGo();
        shard.run(10);

        // Then
        assertThat(join)
                .isCompletedWithValueMatching(answer ->
                        answer instanceof Refused refused && refused.error() == GroupError.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void groupOnWhichNoDecisionCouldBeMade_isVisitedAgain_andItsMembersExpire() {
        shard.lead();
        shard.joined("g", "m");
        shard.changeBehindItsBack("g");
        shard.breakStoreFor("g");
        assertThat(shard.ask(join("g", "n"))).isInstanceOf(Refused.class);
        shard.run(10_000);
        long failures = shard.leader().counters().get(Count.FAILURES);
        assertThat(failures).isBetween(3L, 6L);

        shard.repairStore();
        shard.run(8_000 + SESSION_MILLIS);

        assertThat(shard.leader().counters().get(Count.FAILURES)).isEqualTo(failures);
        assertThat(shard.members("g")).isEmpty();
    }

    @Test
    void defect_isAnswered_andHarmsNobodyElse() {
        shard.lead();
        shard.breakStoreFor("broken");

        Response answer = shard.ask(join("broken", "m"));

        assertThat(answer)
                .isInstanceOfSatisfying(
                        Refused.class,
                        refused -> assertThat(refused.error()).isEqualTo(GroupError.COORDINATOR_NOT_AVAILABLE));
        assertThat(shard.joined("g", "m").memberEpoch()).isPositive();
    }
}
