package io.muster.core.claim;

import static io.muster.core.claim.ClaimStory.P0;
import static io.muster.core.claim.ClaimStory.SESSION_MILLIS;
import static io.muster.core.claim.ClaimStory.commit;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.RefusalCause;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.Response;
import io.muster.core.state.Decision;
import io.muster.core.state.Group;
import io.muster.core.state.LeaderMemory;
import io.muster.core.value.GroupError;
import io.muster.core.value.TimerChange;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.member.ClientInfo;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How a group that is not claimed comes to be. */
class ClaimTakingTest {
    private static final ClaimIdentity FIRST = new ClaimIdentity("first", 1);

    private final ClaimStory story = new ClaimStory();

    @Test
    void join_ofUnclaimedGroup_asksForTheClaimAndWaits() {
        // When
        boolean admitted = story.join(true);

        // Then
        assertThat(admitted).isFalse();
        assertThat(story.last().waiting()).containsExactly(0);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Join(SESSION_MILLIS, true));
        assertThat(story.last().records()).isEmpty();
    }

    @Test
    void join_whileTheClaimIsBeingTaken_asksOnlyOnce() {
        // Given
        story.join(true);

        // When
        story.join(true);

        // Then
        assertThat(story.asked()).isEmpty();
    }

    @Test
    void join_onceLocked_isAdmittedWhileCommitsWait() {
        // Given
        story.join(true);
        story.report(new BrokerOutcome.Locked());

        // When
        boolean admitted = story.join(true);
        story.members("a");

        // Then
        assertThat(admitted).isTrue();
        assertThat(story.mayHandOver(P0, "a")).isTrue();
        assertThat(story.accept(commit("c1", "a", P0)).waiting()).containsExactly(0);
    }

    @Test
    void joined_isLoggedAndKeptAlive() {
        // Given
        story.join(true);

        // When
        Decision decision = story.report(new BrokerOutcome.Joined(FIRST, 300_000));

        // Then
        assertThat(story.claim()).isEqualTo(new Claim.Held(FIRST, 300_000));
        assertThat(heartbeatDelayMillis(decision)).isBetween(75_000L, 100_000L);
        assertThat(story.join(true)).isTrue();
    }

    @Test
    void join_atItsDeadline_getsARetriableError() {
        // When
        story.join(false);

        // Then
        assertThat(refusal()).isEqualTo(GroupError.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void join_ofGroupOwnedElsewhere_isRefusedAndALaterOneAsksAgain() {
        // Given
        story.join(true);
        story.report(
                new BrokerOutcome.OwnedElsewhere(BrokerOutcome.Occupants.CONSUMERS, "a classic group lives there"));

        // When
        boolean waiting = story.joinFrom(5);

        // Then
        assertThat(waiting).isFalse();
        assertThat(refusal()).isEqualTo(GroupError.GROUP_ID_NOT_FOUND);
        assertThat(((Response.Refused) story.last().replies().get(0).response()).message())
                .contains("a classic group lives there");
        assertThat(story.join(true)).isFalse();
        assertThat(story.asked()).hasSize(1);
    }

    @Test
    void join_ofAClassicGroupPastALimit_isRefusedForThatLimit() {
        story.join(true);
        story.report(new BrokerOutcome.OwnedElsewhere(
                BrokerOutcome.Occupants.UNCONVERTIBLE_CONSUMERS, "too large", ClientLimit.GROUP_TOPICS));

        story.joinFrom(5);

        assertThat(((Response.Refused) story.last().replies().get(0).response()).cause())
                .isEqualTo(ClientLimit.GROUP_TOPICS);
    }

    @Test
    void join_ofGroupThatAnotherClusterOfOurNameClaims_getsARetriableError_andALaterOneAsksAgain() {
        // Given
        story.join(true);
        story.report(new BrokerOutcome.OwnedElsewhere(BrokerOutcome.Occupants.OTHER_CLUSTER, "the reason"));

        // When
        story.joinFrom(5);

        // Then
        assertThat(story.last().replies().get(0).response())
                .isEqualTo(new Response.Refused(
                        GroupError.COORDINATOR_LOAD_IN_PROGRESS,
                        RefusalCause.Other.FOREIGN_CLAIM.withMessage(
                                "The group waits for the end of another cluster's claim: the reason")));
        assertThat(story.join(true)).isFalse();
        assertThat(story.asked()).hasSize(1);
    }

    @Test
    void join_afterUpstreamWasUnavailable_waitsForTheRetry() {
        // Given
        story.join(true);
        story.report(new BrokerOutcome.Unavailable("no coordinator"));

        // When
        story.join(true);

        // Then
        assertThat(story.asked()).isEmpty();
        story.fires(TimerKey.Kind.CLAIM_RETRY);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Join(SESSION_MILLIS, true));
    }

    @Test
    void heartbeats_ofGroupsClaimedTogether_areSpread() {
        // When
        Set<Long> seconds = new HashSet<>();
        for (int i = 0; i < 100; i++) {
            story.resume(Group.absent("group-" + i), LeaderMemory.UNKNOWN);
            story.join(true);
            seconds.add(heartbeatDelayMillis(story.report(new BrokerOutcome.Joined(FIRST, 300_000))) / 1_000);
        }

        // Then
        assertThat(seconds).hasSizeGreaterThan(20).allMatch(second -> second >= 75 && second <= 100);
    }

    @Test
    void heartbeat_thatSucceeds_endsTheTrouble_andIsFollowedByAnother() {
        // Given
        story.heldAs(FIRST, "a");
        story.fires(TimerKey.Kind.CLAIM_HEARTBEAT);
        story.report(new BrokerOutcome.Unavailable("timed out"));
        story.fires(TimerKey.Kind.CLAIM_HEARTBEAT);

        // When
        Decision decision = story.report(new BrokerOutcome.HeartbeatOk());

        // Then
        assertThat(heartbeatDelayMillis(decision)).isBetween(SESSION_MILLIS / 4L, SESSION_MILLIS / 3L);
        assertThat(ClaimStatus.of(story.group(), story.memory())).isEqualTo(ClaimStatus.HELD);
    }

    @Test
    void heartbeat_thatIsDueDuringAFence_isPutOff() {
        story.heldAs(FIRST, "a");
        story.newLeader();

        Decision decision = story.fires(TimerKey.Kind.CLAIM_HEARTBEAT);

        assertThat(story.asked()).isEmpty();
        assertThat(heartbeatDelayMillis(decision)).isBetween(SESSION_MILLIS / 4L, SESSION_MILLIS / 3L);
    }

    @ParameterizedTest
    @CsvSource({"5000, 5000", "180000, 180000", "185001, 5000"})
    void newLeader_thatPacesItsFences_renewsWithinATenthOfTheSession(long pacedMillis, long delayMillis) {
        story.heldAs(FIRST, "a");
        story.forget();

        Decision decision = story.accept(new InternalCommand.Loaded("g", pacedMillis));

        assertThat(story.asked()).isEmpty();
        assertThat(heartbeatDelayMillis(decision)).isEqualTo(delayMillis);
    }

    @Test
    void join_duringADeletionOfOffsets_claimsTheGroupOnlyAfterIt() {
        // Given
        assertThat(story.admitsDelete("d", true)).isTrue();

        // When
        story.join(true);

        // Then
        assertThat(story.asked()).isEmpty();
        story.accept(new CommitCommand.Settled("g", "d", false));
        assertThat(story.asked()).containsExactly(new BrokerOperation.Join(SESSION_MILLIS, true));
    }

    @Test
    void fetch_ofAGroupThatIsNotMusters_isLeftToTheBrokers() {
        Decision decision = story.accept(new CommitCommand.AdmitFetch("g", "a", 1));

        assertThat(decision.replies().get(0).response())
                .isEqualTo(new Response.CommitRefused(GroupError.GROUP_ID_NOT_FOUND, false));
    }

    @ParameterizedTest
    @CsvSource({"CLASSIC_STREAMS, true", "CONSUMERS, false"})
    void streamsInstance_keepsWaitingOnlyForAClassicApplication(BrokerOutcome.Occupants occupants, boolean waits) {
        story.join(true);

        story.report(new BrokerOutcome.OwnedElsewhere(occupants, "others"));

        story.step(draft -> assertThat(ClassicOccupancy.keepsWaiting(draft, new ClientInfo("client", "/10.0.0.1")))
                .isEqualTo(waits));
    }

    private static long heartbeatDelayMillis(Decision decision) {
        return decision.timers().stream()
                .filter(TimerChange.Arm.class::isInstance)
                .map(TimerChange.Arm.class::cast)
                .filter(arm -> arm.key().kind() == TimerKey.Kind.CLAIM_HEARTBEAT)
                .findFirst()
                .orElseThrow()
                .delayMillis();
    }

    private GroupError refusal() {
        return ((Response.Refused) story.last().replies().get(0).response()).error();
    }
}
