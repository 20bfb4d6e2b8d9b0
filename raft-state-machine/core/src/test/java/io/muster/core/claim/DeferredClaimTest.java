package io.muster.core.claim;

import static io.muster.core.claim.ClaimStory.P0;
import static io.muster.core.claim.ClaimStory.SESSION_MILLIS;
import static io.muster.core.claim.ClaimStory.commit;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommonRecord;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.OffsetsDigest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members of a vacant group are served before it is claimed. */
class DeferredClaimTest {
    private static final OffsetsDigest SOME = new OffsetsDigest(7);
    private static final OffsetsDigest OTHERS = new OffsetsDigest(8);
    private static final BrokerOperation PRIORITIZE = new BrokerOperation.Prioritize();

    private final ClaimStory story = new ClaimStory();

    @Test
    void vacantGroup_isServed_andKeepsItsMembersOnceClaimed() {
        // When
        servedOn(SOME);

        // Then
        assertThat(story.mayHandOver(P0, "a")).isTrue();
        assertThat(story.asked()).isEmpty();
        assertThat(story.described()).startsWith("waiting");
        joinedWith(SOME);
        assertThat(story.openedUp()).isFalse();
    }

    @Test
    void commit_waitsForTheClaim_andPrioritizesItOnce() {
        // Given
        servedOn(SOME);

        // When
        story.accept(commit("c1", "a", P0));

        // Then
        assertThat(story.last().waiting()).containsExactly(0);
        assertThat(story.asked()).containsExactly(PRIORITIZE);
        assertThat(story.accept(commit("c1", "a", P0)).effects()).isEmpty();
    }

    @Test
    void deletion_prioritizesTheClaim() {
        // Given
        servedOn(SOME);

        // When
        story.admitsDelete("d", true);

        // Then
        assertThat(story.asked()).containsExactly(PRIORITIZE);
    }

    @Test
    void seek_prioritizesTheClaim() {
        servedOn(SOME);

        story.step(draft -> assertThat(OwnCommits.awaitExclusive(draft, Partitions.of("t", 0)))
                .isEmpty());

        assertThat(story.asked()).containsExactly(PRIORITIZE);
    }

    @Test
    void downgrade_prioritizesTheClaim() {
        // Given
        servedOn(SOME);
        story.resume(story.group().withTyped(Seats.handingBack("a")), story.memory());

        // When
        story.step(draft -> {});

        // Then
        assertThat(story.asked()).containsExactly(PRIORITIZE);
    }

    @Test
    void occupant_foundByTheJoin_endsTheService() {
        // Given
        servedOn(SOME);

        // When
        story.report(new BrokerOutcome.OwnedElsewhere(BrokerOutcome.Occupants.CONSUMERS, "others"));

        // Then
        assertThat(story.mayKeep()).isFalse();
        assertThat(story.mayHandOver(P0, "a")).isFalse();
        assertThat(story.join(true)).isFalse();
    }

    @Test
    void commitsOfOthers_areFound_thoughALaterTrySawThem() {
        // Given
        servedOn(SOME);
        failOnce();
        story.report(new BrokerOutcome.Vacant(OTHERS));

        // When
        joinedWith(OTHERS);

        // Then
        assertThat(story.openedUp()).isTrue();
    }

    @Test
    void join_thatKeepsFailing_endsTheService() {
        // Given
        servedOn(SOME);
        for (int i = 0; i < 7; i++) {
            failOnce();
            story.report(new BrokerOutcome.Vacant(SOME));
        }
        assertThat(story.mayHandOver(P0, "a")).isTrue();

        // When
        failOnce();

        // Then
        assertThat(story.mayKeep()).isFalse();
        assertThat(story.join(true)).isFalse();
    }

    @Test
    void broker_thatIsAwayForLong_costsMembersNothing() {
        // Given
        servedOn(SOME);

        // When
        for (int i = 0; i < 20; i++) {
            failOnce();
        }
        joinedWith(SOME);

        // Then
        assertThat(story.openedUp()).isFalse();
    }

    @Test
    void lock_thatTheBrokerDrops_costsMembersNothing_ifTheOffsetsWereRead() {
        // Given
        story.join(true);
        story.report(new BrokerOutcome.Locked(SOME));
        story.members("a");

        // When
        failOnce();
        assertThat(story.mayKeep()).isTrue();
        joinedWith(SOME);

        // Then
        assertThat(story.openedUp()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newLeader_comparesTheOffsetsWithTheStoredOnes(boolean changed) {
        // Given
        servedOn(SOME);
        story.step(draft -> {});

        // When
        story.newLeader();
        assertThat(story.mayHandOver(P0, "a")).isTrue();
        joinedWith(changed ? OTHERS : SOME);

        // Then
        assertThat(story.openedUp()).isEqualTo(changed);
    }

    @Test
    void join_thatALateOneDisplaced_costsMembersNothing() {
        // Given
        servedOn(SOME);

        // When
        story.report(new BrokerOutcome.Lost("replaced"));
        story.fires(TimerKey.Kind.CLAIM_RETRY);
        joinedWith(SOME);

        // Then
        assertThat(story.openedUp()).isFalse();
    }

    @Test
    void vacancy_doesNotOutliveItsMembersAndItsJoin() {
        // Given
        servedOn(SOME);
        story.report(new BrokerOutcome.Unavailable("away"));

        // When
        story.members();
        story.fires(TimerKey.Kind.CLAIM_RETRY);

        // Then
        assertThat(story.join(true)).isFalse();
        assertThat(story.join(true)).as("while the next join is under way").isFalse();
    }

    @Test
    void newLeader_goesOnServingAGroupWithoutOffsets() {
        // Given
        servedOn(OffsetsDigest.EMPTY);

        // When
        story.newLeader();
        story.report(new BrokerOutcome.Vacant(OffsetsDigest.EMPTY));

        // Then
        assertThat(story.mayHandOver(P0, "a")).isTrue();
        joinedWith(OffsetsDigest.EMPTY);
        assertThat(story.openedUp()).isFalse();
    }

    @Test
    void newLeader_cannotVouchForOffsetsThatAreNotStored() {
        // Given
        servedOn(SOME);
        story.step(draft -> {});
        story.forget();
        story.step(draft -> draft.emit(new CommonRecord.ClaimSet(new Claim.None())));

        // When
        story.newLeader();
        story.report(new BrokerOutcome.Vacant(OTHERS));

        // Then
        assertThat(story.asked()).containsExactly(PRIORITIZE);
        assertThat(story.mayHandOver(P0, "a")).isFalse();
        joinedWith(OTHERS);
        assertThat(story.openedUp()).isTrue();
    }

    @Test
    void newLeader_whoseJoinTheOldOnesDisplaced_stillFindsCommitsOfOthers() {
        // Given
        servedOn(OffsetsDigest.EMPTY);
        story.newLeader();

        // When
        story.report(new BrokerOutcome.Lost("replaced"));
        story.fires(TimerKey.Kind.CLAIM_RETRY);
        story.report(new BrokerOutcome.Joined(new ClaimIdentity("second", 1), SESSION_MILLIS, true, OTHERS));

        // Then
        assertThat(story.openedUp()).isTrue();
    }

    @Test
    void status_followsTheClaim() {
        assertThat(status()).isEqualTo(ClaimStatus.NONE);
        servedOn(SOME);
        assertThat(status()).isEqualTo(ClaimStatus.WAITING);
        failOnce();
        assertThat(status()).isEqualTo(ClaimStatus.IN_TROUBLE);
        assertThat(story.described()).startsWith("in trouble");
        joinedWith(SOME);
        assertThat(status()).isEqualTo(ClaimStatus.HELD);
    }

    private ClaimStatus status() {
        return ClaimStatus.of(story.group(), story.memory());
    }

    private void servedOn(OffsetsDigest offsets) {
        story.join(true);
        story.report(new BrokerOutcome.Vacant(offsets));
        assertThat(story.join(true)).isTrue();
        story.members("a");
    }

    private void failOnce() {
        story.report(new BrokerOutcome.Unavailable("away"));
        story.fires(TimerKey.Kind.CLAIM_RETRY);
    }

    private void joinedWith(OffsetsDigest offsets) {
        story.report(new BrokerOutcome.Joined(new ClaimIdentity("first", 1), SESSION_MILLIS, false, offsets));
    }
}
