package io.muster.core.claim;

import static io.muster.core.claim.ClaimStory.P0;
import static io.muster.core.claim.ClaimStory.SESSION_MILLIS;
import static io.muster.core.claim.ClaimStory.commit;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.Response;
import io.muster.core.state.Decision;
import io.muster.core.value.GroupError;
import io.muster.core.value.TimerChange;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.OffsetsDigest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What becomes of the claim and the group when the members are gone. {@code EarlyReleaseTest} has the default settings. */
class EmptyGroupClaimTest {
    private static final ClaimIdentity FIRST = new ClaimIdentity("first", 1);
    private static final ClaimIdentity SECOND = new ClaimIdentity("second", 1);
    private static final Response PASSED_ON = new Response.CommitRefused(GroupError.GROUP_ID_NOT_FOUND, false);

    private final ClaimStory story = new ClaimStory().releasingAfter(600_000);

    @Test
    void delete_ofAGroupWithMembers_isRefused() {
        // Given
        story.heldAs(FIRST, "a");

        // When
        story.accept(new GroupCommand.Delete("g"));

        // Then
        assertThat(refusal()).isEqualTo(GroupError.NON_EMPTY_GROUP);
    }

    @Test
    void delete_drainsThenLeavesThenForgetsTheGroup() {
        // Given
        story.heldAs(FIRST);
        story.accept(commit("c1", "", P0));

        // When
        Decision waiting = story.accept(new GroupCommand.Delete("g"));
        Decision late = story.accept(commit("c2", "", P0));
        story.accept(new CommitCommand.Settled("g", "c1", false));

        // Then
        assertThat(waiting.waiting()).containsExactly(0);
        assertThat(waiting.effects()).isEmpty();
        assertThat(late.waiting()).containsExactly(0);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Leave(FIRST));
        story.report(new BrokerOutcome.Left());
        assertThat(story.accept(new GroupCommand.Delete("g")).replies().get(0).response())
                .isEqualTo(new Response.Done());
        assertThat(story.group().exists()).isFalse();
        assertThat(story.claim()).isEqualTo(new Claim.None());
    }

    @Test
    void delete_withACommitThatNobodySettles_fencesItAtTheDeadline() {
        // Given
        story.heldAs(FIRST);
        story.accept(commit("c1", "", P0));
        story.accept(new GroupCommand.Delete("g"));

        // When
        story.acceptAtDeadline(new GroupCommand.Delete("g"));

        // Then
        assertThat(refusal()).isEqualTo(GroupError.COORDINATOR_NOT_AVAILABLE);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Fence(FIRST, SESSION_MILLIS));
        story.report(new BrokerOutcome.Fenced(SECOND));
        story.accept(new GroupCommand.Delete("g"));
        assertThat(story.asked()).containsExactly(new BrokerOperation.Leave(SECOND));
    }

    @Test
    void delete_withACommitThatNobodySettles_fencesLeavesAndDeletes_beforeItsDeadline() {
        // Given
        story.heldAs(FIRST);
        story.accept(commit("c1", "", P0));
        Decision waits = story.accept(new GroupCommand.Delete("g"));
        assertThat(waits.timers())
                .contains(new TimerChange.Arm(new TimerKey(TimerKey.Kind.CLAIM_EARLY_FENCE, ""), 499, 0));

        // When
        story.pass(500);
        story.fires(TimerKey.Kind.CLAIM_EARLY_FENCE);

        // Then
        assertThat(story.asked()).containsExactly(new BrokerOperation.Fence(FIRST, SESSION_MILLIS));
        story.report(new BrokerOutcome.Fenced(SECOND));
        story.accept(new GroupCommand.Delete("g"));
        assertThat(story.asked()).containsExactly(new BrokerOperation.Leave(SECOND));
        story.report(new BrokerOutcome.Left());
        assertThat(story.accept(new GroupCommand.Delete("g")).replies().get(0).response())
                .isEqualTo(new Response.Done());
    }

    @Test
    void emptyGroup_withACommitThatNobodySettles_isGivenUp() {
        // Given
        story.heldAs(FIRST);
        story.accept(commit("c1", "", P0));
        story.pass(30_000);
        story.fires(TimerKey.Kind.CLAIM_SETTLE);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Fence(FIRST, SESSION_MILLIS));
        story.report(new BrokerOutcome.Fenced(SECOND));

        // When
        story.fires(TimerKey.Kind.CLAIM_RELEASE);

        // Then
        assertThat(story.asked()).containsExactly(new BrokerOperation.Leave(SECOND));
    }

    @Test
    void emptyGroup_thatIsGivenUpWhenAHeartbeatIsDue_isGivenUp() {
        // Given
        story.heldAs(FIRST);

        // When
        story.firesTogether(TimerKey.Kind.CLAIM_RELEASE, TimerKey.Kind.CLAIM_HEARTBEAT);

        // Then
        assertThat(story.asked()).containsExactly(new BrokerOperation.Leave(FIRST));
    }

    @Test
    void emptyGroup_leftAlone_isGivenUp() {
        // Given
        story.join(true);
        story.report(new BrokerOutcome.Joined(FIRST, SESSION_MILLIS));
        assertThat(story.last().timers())
                .contains(new TimerChange.Arm(new TimerKey(TimerKey.Kind.CLAIM_RELEASE, ""), 600_000, 0));
        story.members();

        // When
        story.fires(TimerKey.Kind.CLAIM_RELEASE);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Leave(FIRST));
        story.report(new BrokerOutcome.Left());

        // Then
        assertThat(story.claim()).isEqualTo(new Claim.None());
        assertThat(story.group().exists()).isTrue();
        assertThat(story.accept(commit("c1", "", P0)).replies().get(0).response())
                .isEqualTo(new Response.CommitRefused(GroupError.GROUP_ID_NOT_FOUND, false));
    }

    @Test
    void emptyGroup_ofWhichUpstreamHasNothingLeft_isDeleted() {
        // Given
        leftAlone();

        // When
        story.fires(TimerKey.Kind.CLAIM_RELEASE);
        assertThat(story.asked()).hasSize(1).first().isInstanceOf(BrokerOperation.CheckExistence.class);
        Decision decision = story.report(new BrokerOutcome.Absent());

        // Then
        assertThat(story.group().exists()).isFalse();
        assertThat(decision.timers()).isEmpty();
    }

    @Test
    void emptyGroup_ofWhichUpstreamHasOffsets_staysAndIsCheckedAgain() {
        // Given
        leftAlone();
        story.fires(TimerKey.Kind.CLAIM_RELEASE);

        // When
        Decision present = story.report(new BrokerOutcome.Present());
        story.fires(TimerKey.Kind.CLAIM_RELEASE);
        Decision unavailable = story.report(new BrokerOutcome.Unavailable("away"));

        // Then
        TimerChange again = new TimerChange.Arm(new TimerKey(TimerKey.Kind.CLAIM_RELEASE, ""), 600_000, 0);
        assertThat(present.timers()).containsExactly(again);
        assertThat(unavailable.timers()).containsExactly(again);
        assertThat(story.group().exists()).isTrue();
    }

    @Test
    void emptyGroup_thatIsJoinedDuringTheCheck_isClaimedInstead() {
        // Given
        leftAlone();
        story.fires(TimerKey.Kind.CLAIM_RELEASE);

        // When
        assertThat(story.join(true)).isFalse();
        story.report(new BrokerOutcome.Absent());

        // Then
        assertThat(story.group().exists()).isTrue();
        assertThat(story.asked()).containsExactly(new BrokerOperation.Join(SESSION_MILLIS, true));
    }

    @Test
    void emptyGroup_thatIsBeingChecked_leavesCommitsToUpstream() {
        // Given
        leftAlone();
        story.fires(TimerKey.Kind.CLAIM_RELEASE);

        // When
        Decision decision = story.accept(commit("c1", "", P0));

        // Then
        assertThat(decision.replies().get(0).response())
                .isEqualTo(new Response.CommitRefused(GroupError.GROUP_ID_NOT_FOUND, false));
    }

    @Test
    void emptyGroup_ofANewLeader_isChecked() {
        // Given
        leftAlone();

        // When
        story.newLeader();

        // Then
        assertThat(story.last().timers())
                .containsExactly(new TimerChange.Arm(new TimerKey(TimerKey.Kind.CLAIM_RELEASE, ""), 600_000, 0));
    }

    @Test
    void emptyGroup_thatIsJoinedAgain_staysClaimed() {
        // Given
        story.heldAs(FIRST);

        // When
        story.members("a");
        story.step(draft -> {});

        // Then
        assertThat(story.last().timers())
                .containsExactly(new TimerChange.Cancel(new TimerKey(TimerKey.Kind.CLAIM_RELEASE, "")));
        story.fires(TimerKey.Kind.CLAIM_RELEASE);
        assertThat(story.asked()).isEmpty();
    }

    @Test
    void offsetReset_longAfterTheClaimLeft_restartsTheRetentionWithABriefClaim() {
        // Given
        leftAlone();
        story.pass(600_000);

        // When
        assertThat(story.accept(commit("c1", "", P0)).waiting()).containsExactly(0);

        // Then
        assertThat(story.asked()).containsExactly(new BrokerOperation.Join(SESSION_MILLIS, true));
        assertThat(story.report(new BrokerOutcome.Joined(SECOND, SESSION_MILLIS))
                        .timers())
                .contains(new TimerChange.Arm(TimerKey.RELEASE, OffsetRetention.BRIEF_HOLD_MILLIS, 0));
        assertThat(story.accept(commit("c1", "", P0)).replies().get(0).response())
                .isEqualTo(new Response.CommitAdmitted(SECOND));
        story.accept(new CommitCommand.Settled("g", "c1", false));
        story.fires(TimerKey.Kind.CLAIM_RELEASE);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Leave(SECOND));
        story.report(new BrokerOutcome.Left());
        assertThat(story.accept(commit("c2", "", P0)).replies().get(0).response())
                .isEqualTo(PASSED_ON);
    }

    @Test
    void offsetReset_whoseJoinHasAnUnknownOutcome_joinsAgain_soThatNoMemberStaysBehind() {
        // Given
        leftAlone();
        story.pass(600_000);
        story.accept(commit("c1", "", P0));

        // When
        story.report(new BrokerOutcome.Unavailable("the gateway disconnected"));

        // Then
        assertThat(story.accept(commit("c1", "", P0)).waiting()).containsExactly(0);
        story.fires(TimerKey.Kind.CLAIM_RETRY);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Join(SESSION_MILLIS, true));
        assertThat(story.report(new BrokerOutcome.Joined(SECOND, SESSION_MILLIS))
                        .timers())
                .contains(new TimerChange.Arm(TimerKey.RELEASE, OffsetRetention.BRIEF_HOLD_MILLIS, 0));
        assertThat(story.accept(commit("c1", "", P0)).replies().get(0).response())
                .isEqualTo(new Response.CommitAdmitted(SECOND));
    }

    @Test
    void offsetReset_whenTheClaimKeepsFailing_isLeftToTheBrokers() {
        // Given
        leftAlone();
        story.pass(600_000);

        // When
        for (int attempt = 0; attempt < 4; attempt++) {
            assertThat(story.accept(commit("c1", "", P0)).waiting()).containsExactly(0);
            if (attempt > 0) {
                story.fires(TimerKey.Kind.CLAIM_RETRY);
            }
            story.report(new BrokerOutcome.Unavailable("Muster's own principal may not READ group g"));
        }

        // Then
        assertThat(story.accept(commit("c1", "", P0)).replies().get(0).response())
                .isEqualTo(PASSED_ON);
    }

    @Test
    void briefClaim_thatAMemberJoins_staysAsLongAsAnyOther() {
        // Given
        leftAlone();
        story.pass(600_000);
        story.accept(commit("c1", "", P0));
        story.members("a");
        story.report(new BrokerOutcome.Joined(SECOND, SESSION_MILLIS));

        // When
        story.members();

        // Then
        assertThat(story.step(draft -> {}).timers()).containsExactly(new TimerChange.Arm(TimerKey.RELEASE, 600_000, 0));
    }

    @Test
    void commit_toAGroupThatWasNeverMusters_claimsNothing() {
        Decision decision = story.accept(commit("c1", "", P0));

        assertThat(decision.replies().get(0).response()).isEqualTo(PASSED_ON);
        assertThat(decision.effects()).isEmpty();
    }

    @Test
    void emptyGroup_withACommitInFlightAtItsRelease_isReleasedLater() {
        story.heldAs(FIRST);
        story.accept(commit("c1", "", P0));

        Decision decision = story.fires(TimerKey.Kind.CLAIM_RELEASE);

        assertThat(story.asked()).isEmpty();
        assertThat(decision.timers()).containsExactly(new TimerChange.Arm(TimerKey.RELEASE, 600_000, 0));
    }

    @Test
    void emptyGroup_afterADeletionOfOffsets_isCheckedAgain() {
        leftAlone();
        story.admitsDelete("d", true);

        Decision decision = story.accept(new CommitCommand.Settled("g", "d", false));

        assertThat(decision.timers()).contains(new TimerChange.Arm(TimerKey.RELEASE, 600_000, 0));
    }

    @Test
    void leave_withAnUnknownOutcome_admitsNoCommit_andIsRepeated() {
        // Given
        story.heldAs(FIRST);
        story.fires(TimerKey.Kind.CLAIM_RELEASE);

        // When
        story.report(new BrokerOutcome.Unavailable("no answer"));

        // Then
        assertThat(story.accept(commit("c1", "", P0)).waiting()).containsExactly(0);
        story.fires(TimerKey.Kind.CLAIM_RETRY);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Leave(FIRST));
    }

    @Test
    void leave_withAnOutdatedIdentity_isFollowedByAFence() {
        story.heldAs(FIRST);
        story.fires(TimerKey.Kind.CLAIM_RELEASE);

        story.report(new BrokerOutcome.Lost("fenced"));

        assertThat(story.asked()).containsExactly(new BrokerOperation.Fence(FIRST, SESSION_MILLIS));
    }

    @ParameterizedTest
    @MethodSource("endsOfAClaim")
    void claim_whoseFirstMemberNeverJoined_leavesNothingBehind(TimerKey.Kind timer, BrokerOutcome end) {
        // Given
        story.join(true);
        story.report(new BrokerOutcome.Joined(FIRST, SESSION_MILLIS));

        // When
        story.fires(timer);
        story.report(end);

        // Then
        assertThat(story.claim()).isEqualTo(new Claim.None());
        assertThat(story.last().records()).last().isInstanceOf(CommonRecord.GroupDeleted.class);
    }

    static List<Arguments> endsOfAClaim() {
        return List.of(
                Arguments.of(TimerKey.Kind.CLAIM_RELEASE, new BrokerOutcome.Left()),
                Arguments.of(TimerKey.Kind.CLAIM_HEARTBEAT, new BrokerOutcome.Lost("no member of ours", true)),
                Arguments.of(
                        TimerKey.Kind.CLAIM_HEARTBEAT,
                        new BrokerOutcome.OwnedElsewhere(BrokerOutcome.Occupants.CONSUMERS, "others")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void commit_underAClaimThatIsGone_keepsNoPartitionFromTheNextMember(boolean vacant) {
        // Given
        story.heldAs(FIRST);
        story.accept(commit("c1", "", P0));
        story.fires(TimerKey.Kind.CLAIM_HEARTBEAT);
        story.report(new BrokerOutcome.Lost("no member of ours", true));

        // When
        story.join(true);
        story.report(vacant ? new BrokerOutcome.Vacant(OffsetsDigest.EMPTY) : new BrokerOutcome.Locked());
        story.members("a");

        // Then
        assertThat(story.mayHandOver(P0, "a")).isTrue();
    }

    /** An empty group whose claim has left. */
    private void leftAlone() {
        story.heldAs(FIRST);
        story.fires(TimerKey.Kind.CLAIM_RELEASE);
        story.report(new BrokerOutcome.Left());
    }

    private GroupError refusal() {
        return ((Response.Refused) story.last().replies().get(0).response()).error();
    }
}
