package io.muster.core.claim;

import static io.muster.core.claim.ClaimStory.P0;
import static io.muster.core.claim.ClaimStory.SESSION_MILLIS;
import static io.muster.core.claim.ClaimStory.commit;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommitCommand;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.ClaimIdentity;
import org.junit.jupiter.api.Test;

/** The claim of a live group that has left for a moment, so that offsets can be deleted, and comes back. */
class SuspendedClaimTest {
    private static final ClaimIdentity FIRST = new ClaimIdentity("first", 1);
    private static final ClaimIdentity SECOND = new ClaimIdentity("second", 1);

    private final ClaimStory story = new ClaimStory();

    @Test
    void join_waitsForNoMoreThanTheLock() {
        // Given
        suspend();
        assertThat(story.join(true)).isFalse();

        // When
        story.report(new BrokerOutcome.Locked());

        // Then
        assertThat(story.join(true)).isTrue();
        assertThat(story.mayHandOver(P0, "b")).isTrue();
    }

    @Test
    void commit_waitsUntilTheClaimIsHeld() {
        // Given
        suspend();
        story.report(new BrokerOutcome.Locked());

        // When
        boolean waits = story.accept(commit("c1", "a", P0)).waiting().contains(0);

        // Then
        assertThat(waits).isTrue();
        story.report(new BrokerOutcome.Joined(SECOND, SESSION_MILLIS));
        assertThat(story.openedUp()).isFalse();
        assertThat(story.accept(commit("c1", "a", P0)).waiting()).isEmpty();
    }

    @Test
    void deletionOfOffsets_ofALiveGroup_suspendsTheClaim() {
        // Given
        story.heldAs(FIRST, "a");

        // When
        assertThat(story.admitsDelete("d1", true)).isFalse();
        assertThat(story.asked()).containsExactly(new BrokerOperation.Leave(FIRST));
        story.report(new BrokerOutcome.Left());

        // Then
        assertThat(story.asked()).isEmpty();
        assertThat(story.admitsDelete("d1", true)).isTrue();
        assertThat(story.accept(commit("c1", "a", P0)).waiting()).containsExactly(0);
        story.accept(new CommitCommand.Settled("g", "d1", false));
        assertThat(story.asked()).containsExactly(new BrokerOperation.Join(SESSION_MILLIS));
        story.report(new BrokerOutcome.Joined(SECOND, SESSION_MILLIS));
        assertThat(story.openedUp()).isFalse();
    }

    @Test
    void deletionOfOffsets_afterWhichTheClaimCannotComeBackForAWhile_leavesNobodyWhatTheyHave() {
        // Given
        story.heldAs(FIRST, "a");
        story.admitsDelete("d1", true);
        story.report(new BrokerOutcome.Left());
        story.admitsDelete("d1", true);
        story.accept(new CommitCommand.Settled("g", "d1", false));

        // When
        story.report(new BrokerOutcome.Unavailable("upstream is away"));
        story.fires(TimerKey.Kind.CLAIM_RETRY);
        story.report(new BrokerOutcome.Joined(SECOND, SESSION_MILLIS));

        // Then
        assertThat(story.openedUp()).isTrue();
    }

    @Test
    void newLeader_thatReplacesTheMemberOfAFailedJoin_leavesNobodyWhatTheyHave() {
        // Given
        suspend();
        story.report(new BrokerOutcome.Unavailable("no answer"));

        // When
        story.newLeader();
        story.report(new BrokerOutcome.Joined(SECOND, SESSION_MILLIS, true));

        // Then
        assertThat(story.openedUp()).isTrue();
    }

    /** Offsets were deleted, and the claim is asked for again. */
    private void suspend() {
        story.heldAs(FIRST, "a");
        assertThat(story.admitsDelete("d", true)).isFalse();
        story.report(new BrokerOutcome.Left());
        assertThat(story.admitsDelete("d", true)).isTrue();
        story.accept(new CommitCommand.Settled("g", "d", false));
        assertThat(story.asked()).hasOnlyElementsOfType(BrokerOperation.Join.class);
    }
}
