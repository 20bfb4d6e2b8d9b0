package io.muster.core.claim;

import static io.muster.core.claim.ClaimStory.P0;
import static io.muster.core.claim.ClaimStory.SESSION_MILLIS;
import static io.muster.core.claim.ClaimStory.commit;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.Response;
import io.muster.core.state.Decision;
import io.muster.core.value.GroupError;
import io.muster.core.value.TimerChange;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.ClaimIdentity;
import org.junit.jupiter.api.Test;

/** Commits under the claim, from their admission until they are settled. */
class ClaimedCommitTest {
    private static final ClaimIdentity FIRST = new ClaimIdentity("first", 1);
    private static final ClaimIdentity SECOND = new ClaimIdentity("second", 1);
    private static final Partitions<String> SOUGHT = Partitions.of("t", 0);

    private final ClaimStory story = new ClaimStory();

    @Test
    void commit_duringAFence_waitsAndCarriesTheNewIdentity() {
        // Given
        story.heldAs(FIRST, "a", "b");
        story.newLeader();
        story.mayHandOver(P0, "b");

        // When
        Decision during = story.accept(commit("c1", "a", P0));
        story.report(new BrokerOutcome.Fenced(SECOND));
        Decision after = story.accept(commit("c1", "a", P0));

        // Then
        assertThat(during.waiting()).containsExactly(0);
        assertThat(after.replies().get(0).response()).isEqualTo(new Response.CommitAdmitted(SECOND));
    }

    @Test
    void commit_refusedUnderTheCurrentIdentity_leadsToAFence() {
        // Given
        story.heldAs(FIRST, "a");
        story.accept(commit("c1", "a", P0));

        // When
        story.accept(new CommitCommand.Settled("g", "c1", true));

        // Then
        assertThat(story.asked()).containsExactly(new BrokerOperation.Fence(FIRST, SESSION_MILLIS));
    }

    @Test
    void commitsThatNobodyEverSettles_areFenced() {
        // Given
        story.heldAs(FIRST, "a");
        Decision first = story.accept(commit("c1", "a", P0));
        story.pass(20_000);
        story.accept(commit("c2", "a", P0));
        assertThat(first.timers())
                .containsExactly(
                        new TimerChange.ArmUnlessArmed(new TimerKey(TimerKey.Kind.CLAIM_SETTLE, ""), 30_000, 0));

        // When
        story.pass(10_000);
        story.fires(TimerKey.Kind.CLAIM_SETTLE);

        // Then
        assertThat(story.asked()).containsExactly(new BrokerOperation.Fence(FIRST, SESSION_MILLIS));
        story.report(new BrokerOutcome.Fenced(SECOND));
        assertThat(story.memory().commits().inFlight().keys()).isEmpty();
    }

    @Test
    void commitsThatAreSettled_areNotFenced() {
        // Given
        story.heldAs(FIRST, "a");
        story.accept(commit("c1", "a", P0));
        story.accept(new CommitCommand.Settled("g", "c1", false));
        story.pass(20_000);
        story.accept(commit("c2", "a", P0));
        story.accept(new CommitCommand.Settled("g", "c2", false));
        story.pass(5_000);
        story.accept(commit("c3", "a", P0));

        // When
        story.pass(25_000);
        story.fires(TimerKey.Kind.CLAIM_SETTLE);

        // Then
        assertThat(story.asked()).isEmpty();
        assertThat(story.last().timers())
                .hasSize(1)
                .allSatisfy(change ->
                        assertThat(((TimerChange.Arm) change).delayMillis()).isBetween(4_900L, 5_000L));
    }

    @Test
    void removal_ofAMemberWithAnAdmission_recallsItByAFence() {
        // Given
        story.heldAs(FIRST, "a", "b");
        story.accept(commit("c1", "a", P0));
        story.step(draft -> draft.emit(new ConsumerGroupRecord.MemberRemoved("b")));
        assertThat(story.asked()).isEmpty();

        // When
        story.step(draft -> draft.emit(new ConsumerGroupRecord.MemberRemoved("a")));

        // Then
        assertThat(story.asked()).containsExactly(new BrokerOperation.Fence(FIRST, SESSION_MILLIS));
    }

    @Test
    void offsetReset_decidedWithTheRemovalOfAMemberWithAnAdmission_waitsForTheFence() {
        // Given
        story.heldAs(FIRST, "a");
        story.accept(commit("c1", "a", P0));

        // When
        Decision reset = story.acceptAfter(new ConsumerGroupRecord.MemberRemoved("a"), commit("c2", "", P0));

        // Then
        assertThat(reset.waiting()).containsExactly(0);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Fence(FIRST, SESSION_MILLIS));
    }

    @Test
    void offsetReset_ofAnEmptyGroupUnderANewLeader_waitsForAFence() {
        // Given
        story.heldAs(FIRST);
        story.newLeader();
        story.report(new BrokerOutcome.HeartbeatOk());

        // When
        Decision reset = story.accept(commit("c1", "", P0));

        // Then
        assertThat(reset.waiting()).containsExactly(0);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Fence(FIRST, SESSION_MILLIS));
    }

    @Test
    void commit_refusedBecauseAFenceOvertookIt_leadsToNoSecondFence() {
        // Given
        story.heldAs(FIRST, "a", "b");
        story.accept(commit("c1", "a", P0));
        story.mayHandOver(P0, "b");
        story.report(new BrokerOutcome.Fenced(SECOND));

        // When
        story.accept(new CommitCommand.Settled("g", "c1", true));

        // Then
        assertThat(story.asked()).isEmpty();
    }

    @Test
    void commitAndOffsetDeletion_atTheirDeadline_getARetriableError() {
        Response retriable = new Response.CommitRefused(GroupError.COORDINATOR_NOT_AVAILABLE, true);
        story.heldAs(FIRST, "a");
        story.newLeader();

        story.acceptAtDeadline(commit("c1", "a", P0));
        assertThat(story.last().replies().get(0).response()).isEqualTo(retriable);

        story.admitsDelete("d", false);
        assertThat(story.last().replies().get(0).response()).isEqualTo(retriable);
    }

    @Test
    void seek_ofAnEmptyGroupUnderANewLeader_asksForAFence() {
        story.heldAs(FIRST);
        story.forget();

        story.step(draft -> assertThat(OwnCommits.awaitExclusive(draft, SOUGHT)).isEmpty());

        assertThat(story.asked()).containsExactly(new BrokerOperation.Fence(FIRST, SESSION_MILLIS));
    }

    @Test
    void seek_whoseCommitIsNeverAnswered_isFenced() {
        // Given
        story.heldAs(FIRST, "a");

        // When
        Decision admitted = story.step(draft -> OwnCommits.admit(draft, OwnCommits.admissionId(false), SOUGHT));

        // Then
        assertThat(admitted.timers())
                .containsExactly(
                        new TimerChange.ArmUnlessArmed(new TimerKey(TimerKey.Kind.CLAIM_SETTLE, ""), 30_000, 0));
        story.pass(29_999);
        story.fires(TimerKey.Kind.CLAIM_SETTLE);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Fence(FIRST, SESSION_MILLIS));
    }
}
