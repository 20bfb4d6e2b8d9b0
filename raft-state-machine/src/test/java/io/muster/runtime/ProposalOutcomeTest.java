package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static io.muster.runtime.SampleHeartbeats.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.Response;
import io.muster.core.message.Response.ConsumerHeartbeatResponse;
import io.muster.core.message.Response.Refused;
import io.muster.core.value.GroupError;
import io.muster.runtime.log.ProposalOutcome.Unknown;
import io.muster.runtime.log.ProposalOutcome.Verdict;
import io.muster.runtime.query.ShardCounters.Count;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What becomes of commands when the outcome of their proposal is unknown, or the guard refuses it. */
final class ProposalOutcomeTest {
    private final ShardFixture shard = new ShardFixture();

    @Test
    void unknownOutcome_isAnsweredNotCoordinator_andTheGroupIsLoadedAgain() {
        shard.lead();
        shard.joined("g", "m");

        shard.nextOutcome(new Unknown("timeout"));
        Response answer = shard.ask(join("g", "n"));

        assertThat(answer).matches(ProposalOutcomeTest::isNotCoordinator);
        assertThat(shard.members("g")).containsExactly("m", "n");
        assertThat(shard.joined("g", "n").memberEpoch()).isPositive();
        assertThat(shard.leader().counters().get(Count.UNKNOWN_OUTCOMES)).isEqualTo(1);
    }

    /** A gateway that took the group for Muster's would send its classic members round in circles. */
    @Test
    void unknownOutcome_ofADeletionOrACreation_isAnnouncedToTheGateways() {
        shard.lead();
        shard.joined("g", "m");
        shard.ask(beat("g", "m", ConsumerHeartbeat.LEAVE_EPOCH));
        shard.run(60_000);

        shard.nextOutcome(new Unknown("timeout"));
        shard.ask(new GroupCommand.Delete("g"));
        shard.run(100);
        assertThat(shard.owned()).isEmpty();

        shard.nextOutcome(new Unknown("timeout"));
        shard.ask(join("g", "n"));
        shard.run(100);
        assertThat(shard.members("g")).containsExactly("n");
        assertThat(shard.owned()).containsExactly("g");
    }

    @Test
    void lateEntry_thatIsAppliedAfterAll_isPartOfWhatIsDecidedOnNext() {
        shard.lead();
        shard.joined("g", "m");
        shard.nextIsLate();
        CompletableFuture<Response> lost = shard.leader().submit(join("g", "n"));
        shard.holdOutcomes();
        shard.run(5);
        assertThat(lost).isCompletedWithValueMatching(ProposalOutcomeTest::isNotCoordinator);

        CompletableFuture<Response> next = shard.leader().submit(join("g", "o"));
        shard.run(100);
        assertThat(next).as("nothing is decided on a state that may change yet").isNotDone();
        assertThat(shard.appendLate()).containsExactly(Verdict.APPLIED);
        shard.letOutcomesGo();
        shard.run(100);

        assertThat(next).isCompletedWithValueMatching(answer -> answer instanceof ConsumerHeartbeatResponse);
        assertThat(shard.members("g")).containsExactly("m", "n", "o");
        assertThat(shard.leader().counters().get(Count.CONFLICTS)).isZero();
    }

    @Test
    void lateEntry_thatComesAfterTheGroupWasLoadedAgain_changesNothing() {
        shard.lead();
        shard.joined("g", "m");
        shard.nextIsLate();
        CompletableFuture<Response> lost = shard.leader().submit(join("g", "n"));
        shard.run(100);
        assertThat(lost).isDone();

        shard.ask(beat("g", "m", ConsumerHeartbeat.LEAVE_EPOCH));
        shard.ask(new GroupCommand.Delete("g"));

        assertThat(shard.appendLate()).containsExactly(Verdict.CONFLICT);
        assertThat(shard.members("g")).isEmpty();
        assertThat(shard.joined("g", "o").memberEpoch()).isPositive();
        assertThat(shard.members("g")).containsExactly("o");
    }

    @Test
    void groupOfUnknownOutcome_isSettledAgainAndAgain_untilALaterEntryIsApplied() {
        shard.lead();
        shard.joined("g", "m");
        shard.nextIsLate();
        shard.nextOutcome(new Unknown("the settling entry's, too"));
        shard.ask(join("g", "n"));

        CompletableFuture<Response> next = shard.leader().submit(join("g", "o"));
        shard.run(500);
        assertThat(next).isNotDone();
        shard.run(1_500);

        assertThat(next).isCompletedWithValueMatching(answer -> answer instanceof ConsumerHeartbeatResponse);
    }

    @Test
    void conflict_isDecidedAgainOnFreshState() {
        shard.lead();
        shard.joined("g", "m");

        shard.changeBehindItsBack("g");
        Response answer = shard.ask(join("g", "n"));

        assertThat(answer).isInstanceOf(ConsumerHeartbeatResponse.class);
        assertThat(shard.leader().counters().get(Count.CONFLICTS)).isPositive();
    }

    private static boolean isNotCoordinator(Response response) {
        return response instanceof Refused refused && refused.error() == GroupError.NOT_COORDINATOR;
    }
}
