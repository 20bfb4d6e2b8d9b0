package io.muster.core.claim;

import static io.muster.core.claim.ClaimStory.P0;
import static io.muster.core.claim.ClaimStory.SESSION_MILLIS;
import static io.muster.core.claim.ClaimStory.commit;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.Response;
import io.muster.core.value.TimerChange;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.topic.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the claim's assignment is brought up to date, and what that costs the members. */
class ListedPartitionsTest {
    private static final ClaimIdentity FIRST = new ClaimIdentity("first", 1);
    private static final ClaimIdentity SECOND = new ClaimIdentity("second", 2);
    private static final BrokerOutcome REASSIGNED =
            new BrokerOutcome.Fenced(SECOND, true, 1, true, ClaimSubscription.Coverage.UNKNOWN);
    private static final TimerChange SOON =
            new TimerChange.Arm(new TimerKey(TimerKey.Kind.CLAIM_HEARTBEAT, ""), ListedPartitions.DELAY_MILLIS, 0);

    private final ClaimStory story = new ClaimStory().heldAs(FIRST, "a");

    @Test
    void changesOfTopics_shareOneFence_whichDoesNotPutOffTheHeartbeat() {
        // When
        reads(Map.of("t", 3));
        assertThat(story.last().timers()).containsExactly(SOON);
        reads(Map.of("t", 3, "u", 1));
        assertThat(story.last().timers()).isEmpty();
        story.fires(TimerKey.Kind.CLAIM_HEARTBEAT);

        // Then
        assertThat(story.asked()).containsExactly(fence(FIRST, Map.of("t", 3, "u", 1)));
        assertThat(story.report(REASSIGNED).timers()).doesNotContain(SOON);
        assertThat(story.openedUp()).isFalse();
        story.fires(TimerKey.Kind.CLAIM_HEARTBEAT);
        story.report(new BrokerOperation.Heartbeat(SECOND), new BrokerOutcome.HeartbeatOk());
        story.fires(TimerKey.Kind.CLAIM_HEARTBEAT);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Heartbeat(SECOND));
    }

    @Test
    void membersThatComeAndGo_costNoFence() {
        // Given
        updating(Map.of("t", 3));
        story.report(REASSIGNED);

        // When, then
        reads(Map.of("t", 3), "a", "b", "c");
        assertThat(story.last().timers()).isEmpty();
        story.members();
        story.fires(TimerKey.Kind.CLAIM_HEARTBEAT);
        assertThat(story.asked()).containsExactly(new BrokerOperation.Heartbeat(SECOND));
    }

    @Test
    void commits_doNotWaitForAnUpdate_untilItOvertakesOne() {
        // Given
        updating(Map.of("t", 3));

        // When, then
        assertThat(story.accept(commit("c1", "a", P0)).replies().get(0).response())
                .isEqualTo(new Response.CommitAdmitted(FIRST));
        story.accept(new CommitCommand.Settled("g", "c1", true));
        assertThat(story.accept(commit("c2", "a", P0)).waiting()).containsExactly(0);
        assertThat(story.report(REASSIGNED).effects()).isEmpty();
        assertThat(story.accept(commit("c2", "a", P0)).replies().get(0).response())
                .isEqualTo(new Response.CommitAdmitted(SECOND));
    }

    @Test
    void commits_waitOnceAnUpdatesOutcomeIsUnknown() {
        updating(Map.of("t", 3));

        story.report(new BrokerOutcome.Unavailable("the gateway disconnected"));

        assertThat(story.accept(commit("c1", "a", P0)).waiting()).containsExactly(0);
        story.fires(TimerKey.Kind.CLAIM_RETRY);
        assertThat(story.asked()).containsExactly(fence(FIRST, Map.of("t", 3)));
    }

    @Test
    void change_duringAnUpdate_getsAnother() {
        updating(Map.of("t", 3));
        reads(Map.of("t", 4));

        assertThat(story.report(REASSIGNED).timers()).contains(SOON);
    }

    @Test
    void update_thatDoesNotTakeEffect_isRepeatedWithTheNextHeartbeat() {
        ClaimIdentity replaced = new ClaimIdentity("second", 1);
        updating(Map.of("t", 3));

        assertThat(story.report(new BrokerOutcome.Fenced(replaced, true, 0, false, ClaimSubscription.Coverage.UNKNOWN))
                        .timers())
                .doesNotContain(SOON);

        story.fires(TimerKey.Kind.CLAIM_HEARTBEAT);
        assertThat(story.asked()).containsExactly(fence(replaced, Map.of("t", 3)));
    }

    @Test
    void newLeader_needsNoFenceButItsFirst() {
        reads(Map.of("t", 3));

        story.newLeader();

        assertThat(story.asked()).containsExactly(fence(FIRST, Map.of("t", 3)));
        assertThat(story.report(REASSIGNED).timers()).doesNotContain(SOON);
    }

    @Test
    void topicsPastTheSizeLimit_areLeftOut() {
        updating(Map.of("a", 30_000, "b", 30_000, "c", 1));

        assertThat(story.asked()).singleElement().isInstanceOfSatisfying(BrokerOperation.Fence.class, fence -> {
            assertThat(fence.partitionCounts()).isEqualTo(Map.of("a", 30_000, "c", 1));
            assertThat(fence.subscription().topics()).containsExactly("a", "b", "c");
        });
    }

    @ParameterizedTest
    @CsvSource({
        "true,3,2,false",
        "true,3,1,true",
        "true,2,0,true",
        "false,2,1,false",
        "false,2,0,true",
        "false,1,1,true",
        "true,0,5,true"
    })
    void generations_thatTheClaimDidNotBegin_meanALoss(boolean inPlace, int generation, int own, boolean lost) {
        updating(Map.of("t", 3));

        story.report(new BrokerOutcome.Fenced(
                new ClaimIdentity("next", generation), inPlace, own, true, ClaimSubscription.Coverage.UNKNOWN));

        assertThat(story.openedUp()).isEqualTo(lost);
    }

    private void updating(Map<String, Integer> partitionCounts) {
        reads(partitionCounts);
        story.fires(TimerKey.Kind.CLAIM_HEARTBEAT);
    }

    private void reads(Map<String, Integer> partitionCounts) {
        reads(partitionCounts, "a");
    }

    private void reads(Map<String, Integer> partitionCounts, String... memberIds) {
        TreeMap<String, TopicInfo> basis = new TreeMap<>();
        partitionCounts.forEach((name, count) ->
                basis.put(name, new TopicInfo(name, new UUID(1, name.hashCode()), count)));
        story.resume(
                story.group()
                        .withTopicBasis(basis)
                        .withTyped(Seats.subscribedTo(List.copyOf(basis.keySet()), memberIds)),
                story.memory());
        story.step(draft -> {});
    }

    private static BrokerOperation fence(ClaimIdentity replaced, Map<String, Integer> partitionCounts) {
        return new BrokerOperation.Fence(
                replaced,
                SESSION_MILLIS,
                new TreeMap<>(partitionCounts),
                ClaimSubscription.of(partitionCounts.keySet()),
                false);
    }
}
