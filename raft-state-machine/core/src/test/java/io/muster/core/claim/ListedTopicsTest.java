package io.muster.core.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.value.TimerKey;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.claim.ClaimSubscription.Coverage;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which topics the claim subscribes to, and when. */
class ListedTopicsTest {
    private static final ClaimIdentity CLAIM = new ClaimIdentity("claim", 1);
    private static final BrokerOperation HEARTBEAT = new BrokerOperation.Heartbeat(CLAIM);
    private static final long RELEASE_MILLIS = Duration.ofMinutes(10).toMillis();
    private static final TopicPartition U0 = new TopicPartition("u", 0);

    private final ClaimStory story = new ClaimStory().heldAs(CLAIM, "a");

    @Test
    void newTopic_isHandedOutAtOnce_andAskedForUntilTheClaimNamesIt() {
        // Given
        names(Coverage.EXACT, "t");

        // When
        subscribes("t", "u");

        // Then
        assertThat(story.mayHandOver(U0, "a")).isTrue();
        names(Coverage.PARTIAL, "t", "u");
        names(Coverage.EXACT, "t", "u");
        assertThat(renewal()).isEqualTo(HEARTBEAT);
    }

    @Test
    void otherTopics_areDroppedOnceTheMembersTopicsHaveLasted() {
        // Given
        names(Coverage.WIDER, "t");
        story.pass(RELEASE_MILLIS / 2);
        assertThat(renewal()).isEqualTo(HEARTBEAT);
        story.report(new BrokerOutcome.HeartbeatOk());

        // When
        story.pass(RELEASE_MILLIS / 2);

        // Then
        assertThat(renewal()).isEqualTo(fence(true, "t"));
        fenced(Coverage.EXACT);
        story.pass(RELEASE_MILLIS);
        assertThat(renewal()).isEqualTo(HEARTBEAT);
    }

    @Test
    void membersThatReturnOneByOne_dropNothing() {
        // Given
        names(Coverage.WIDER, "t", "u");
        story.pass(RELEASE_MILLIS);

        // When, then
        names(Coverage.WIDER, "t");
        assertThat(renewal()).isEqualTo(HEARTBEAT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fence_restartsTheWaitOnlyIfTheClaimWasLost(boolean inPlace) {
        // Given
        names(Coverage.WIDER, "t");
        story.pass(RELEASE_MILLIS / 2);

        // When
        story.accept(ClaimStory.commit("c1", "a", ClaimStory.P0));
        story.mayHandOver(ClaimStory.P0, "b");
        story.report(new BrokerOutcome.Fenced(CLAIM, inPlace, 0, true, Coverage.WIDER));
        story.pass(RELEASE_MILLIS / 2);

        // Then
        assertThat(renewal()).isEqualTo(inPlace ? fence(true, "t") : HEARTBEAT);
    }

    @Test
    void emptyGroup_dropsNothing() {
        names(Coverage.WIDER, "t");
        story.pass(RELEASE_MILLIS);

        story.members();

        assertThat(renewal()).isEqualTo(HEARTBEAT);
    }

    @Test
    void newLeader_waitsAnewBeforeItDropsTopics() {
        names(Coverage.WIDER, "t");
        story.pass(RELEASE_MILLIS);

        story.newLeader();

        assertThat(story.asked()).containsExactly(fence(false, "t"));
    }

    @Test
    void topics_areAddedToAClaimThatNamesNone() {
        subscribes("t");

        assertThat(renewal()).isEqualTo(fence(false, "t"));
    }

    @Test
    void names_thatNoTopicCanHave_areLeftOut_andTooManyStandForAll() {
        List<String> many =
                IntStream.range(0, 2_000).mapToObj(i -> "x".repeat(240) + i).toList();

        assertThat(ClaimSubscription.of(List.of("t", "a b", "", "x".repeat(250)))
                        .topics())
                .containsExactly("t");
        assertThat(ClaimSubscription.of(many)).isEqualTo(ClaimSubscription.ALL);
    }

    /** The members subscribe to these topics, and the next renewal of the claim adds them without dropping any. */
    private void names(Coverage coverage, String... topics) {
        subscribes(topics);
        assertThat(renewal()).isEqualTo(fence(false, topics));
        fenced(coverage);
    }

    private void subscribes(String... topics) {
        story.resume(story.group().withTyped(Seats.subscribedTo(List.of(topics), "a")), story.memory());
    }

    private BrokerOperation renewal() {
        story.fires(TimerKey.Kind.CLAIM_HEARTBEAT);
        return story.asked().get(0);
    }

    private void fenced(Coverage coverage) {
        story.report(new BrokerOutcome.Fenced(CLAIM, true, 0, true, coverage));
    }

    private static BrokerOperation fence(boolean dropsOthers, String... topics) {
        return new BrokerOperation.Fence(
                CLAIM, ClaimStory.SESSION_MILLIS, new TreeMap<>(), ClaimSubscription.of(List.of(topics)), dropsOthers);
    }
}
