package io.muster.core.claim;

import static io.muster.core.claim.ClaimStory.P0;
import static io.muster.core.claim.ClaimStory.SESSION_MILLIS;
import static io.muster.core.claim.ClaimStory.commit;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.Response;
import io.muster.core.state.Decision;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.OffsetsDigest;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Members commit while the claim's first join waits for the broker's initial rebalance delay. */
class ProvisionalClaimTest {
    private static final OffsetsDigest SOME = new OffsetsDigest(7);
    private static final OffsetsDigest CHANGED = new OffsetsDigest(8);
    private static final ClaimIdentity EARLY = new ClaimIdentity("first", 0);
    private static final ClaimIdentity JOINED = new ClaimIdentity("first", 1);
    private static final BrokerOperation FENCE = new BrokerOperation.Fence(EARLY, SESSION_MILLIS);

    private final ClaimStory story = new ClaimStory();

    @BeforeEach
    void serve() {
        story.join(true);
        story.report(new BrokerOutcome.Vacant(SOME));
        story.members("a", "b");
        assertThat(admit("c1")).isEmpty();
    }

    @Test
    void commit_isAdmittedBeforeTheJoinEnds_andCostsTheMembersNothing() {
        // When
        commitEarly();
        story.report(joined(JOINED));

        // Then
        assertThat(story.openedUp()).isFalse();
        assertThat(story.asked()).isEmpty();
        assertThat(admit("c2")).contains(JOINED);
    }

    @Test
    void commit_afterOneOfOthers_waitsUntilTheMembersAreRemoved() {
        // When
        reportProvisional(CHANGED);

        // Then
        assertThat(admit("c1")).isEmpty();
        story.report(joined(JOINED));
        assertThat(story.openedUp()).isTrue();
    }

    @Test
    void identity_ofAJoinThatHasFailed_isIgnored() {
        // Given
        story.report(new BrokerOutcome.Unavailable("away"));

        // When
        reportProvisional(SOME);

        // Then
        assertThat(admit("c1")).isEmpty();
    }

    @Test
    void groupWithoutMembers_waitsForTheJoin() {
        // Given
        story.members();

        // When
        reportProvisional(SOME);

        // Then
        assertThat(story.claim()).isInstanceOf(Claim.None.class);
    }

    @Test
    void handOver_ofAPartitionWithACommitInFlight_isFencedByTheEndOfTheJoin() {
        // Given
        commitEarly();
        assertThat(story.mayHandOver(P0, "b")).isFalse();
        assertThat(story.asked()).isEmpty();

        // When
        story.report(joined(JOINED));

        // Then
        assertThat(story.asked()).isEmpty();
        assertThat(story.mayHandOver(P0, "b")).isTrue();
    }

    @Test
    void commit_thatTheBrokerRefuses_waitsForTheJoin() {
        // Given
        commitEarly();

        // When
        story.accept(new CommitCommand.Settled("g", "c1", true));

        // Then
        assertThat(admit("c2")).isEmpty();
        story.report(joined(JOINED));
        assertThat(story.openedUp()).isFalse();
        assertThat(admit("c2")).contains(JOINED);
    }

    @Test
    void newLeader_fencesTheProvisionalIdentity() {
        // Given
        commitEarly();

        // When
        story.newLeader();

        // Then
        assertThat(story.asked()).containsExactly(FENCE);
        assertThat(story.mayHandOver(P0, "b")).isFalse();
    }

    static List<BrokerOutcome> otherEnds() {
        return List.of(
                new BrokerOutcome.Unavailable("the broker has restarted"),
                new BrokerOutcome.Lost("replaced", false),
                new BrokerOutcome.Lost("removed", true),
                joined(new ClaimIdentity("another", 1)),
                joined(EARLY));
    }

    @ParameterizedTest
    @MethodSource("otherEnds")
    void join_thatEndsOtherwise_isFollowedByAFence_whichFindsAGap(BrokerOutcome end) {
        // Given
        commitEarly();

        // When
        story.report(end);
        story.fires(TimerKey.Kind.CLAIM_RETRY);

        // Then
        assertThat(story.memory().claim().operation()).contains(FENCE);
        assertThat(story.mayHandOver(P0, "b")).isFalse();
        story.report(new BrokerOutcome.Fenced(new ClaimIdentity("next", 1), false));
        assertThat(story.openedUp()).isTrue();
    }

    private void reportProvisional(OffsetsDigest offsets) {
        story.report(new BrokerOperation.Prioritize(), new BrokerOutcome.Joined(EARLY, SESSION_MILLIS, false, offsets));
    }

    private void commitEarly() {
        reportProvisional(SOME);
        assertThat(admit("c1")).contains(EARLY);
    }

    /** Empty if the commit waits. */
    private Optional<ClaimIdentity> admit(String admissionId) {
        return story.accept(commit(admissionId, "a", P0)).replies().stream()
                .map(Decision.Reply::response)
                .map(response -> ((Response.CommitAdmitted) response).identity())
                .findFirst();
    }

    private static BrokerOutcome joined(ClaimIdentity identity) {
        return new BrokerOutcome.Joined(identity, SESSION_MILLIS, false, CHANGED);
    }
}
