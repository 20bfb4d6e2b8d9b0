package io.muster.gateway.kafka.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.value.claim.ClaimIdentity;
import io.muster.gateway.kafka.order.VirtualThread;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which commits wait for the other work of their event loop (ADR 30). */
class CommitPaceTest {
    private static final ClaimIdentity CLAIM = new ClaimIdentity("claim", 1);
    private static final Duration SLOW = CommitPace.SLOW.multipliedBy(10);
    private final ScriptedCoordinator coordinator = new ScriptedCoordinator();
    private final UpstreamGroup upstream = new UpstreamGroup();
    private final VirtualThread thread = new VirtualThread();
    private final OffsetRequests requests = new OffsetRequests(coordinator, upstream, new TopicNames(), thread);

    @BeforeEach
    void claim() {
        upstream.claimedAs(CLAIM);
    }

    @Test
    void commit_rightAfterASingleSlowOne_beginsAtOnce() {
        for (int pair = 0; pair < 3; pair++) {
            commit(1);
            answerAfter(SLOW);

            commit(2);

            assertThat(coordinator.unanswered()).isOne();
            answerAfter(SLOW);
            thread.advance(ConnectionAdmissions.PERIOD);
        }
    }

    @Test
    void commit_rightAfterTwoSlowOnes_letsOtherWorkGoFirst() {
        commitTwice(SLOW);

        commit(2);
        assertThat(coordinator.unanswered()).isZero();
        answerAfter(Duration.ZERO);

        assertThat(upstream.stored).containsExactly(0L, 1L, 2L);
    }

    @Test
    void commit_afterAPauseAsLongAsTheSlowOne_beginsAtOnce() {
        commitTwice(SLOW);
        thread.advance(SLOW);

        commit(2);

        assertThat(coordinator.unanswered()).isOne();
    }

    @Test
    void commit_rightAfterAQuickOne_beginsAtOnce() {
        commitTwice(CommitPace.SLOW.minusMillis(1));

        commit(2);

        assertThat(coordinator.unanswered()).isOne();
    }

    @Test
    void commit_doesNotPassOneThatWaitsForItsTurn() {
        commit(1);
        thread.advance(SLOW);
        commit(2);
        coordinator.admitAll(CLAIM);
        upstream.answerOne();
        commit(3);
        commit(4);
        upstream.answerOne(); // the second was quick

        commit(5);
        assertThat(coordinator.unanswered()).as("the third").isOne();
        answerAfter(Duration.ZERO);

        assertThat(upstream.stored).containsExactly(1L, 2L, 3L, 4L, 5L);
    }

    @Test
    void commitsThatWaitOnOneConnection_takeOneTurn() {
        commitTwice(SLOW);

        commit(2);
        commit(3);
        assertThat(thread.scheduled()).isOne();
        thread.advance(Duration.ZERO);

        assertThat(coordinator.unanswered()).isEqualTo(2);
    }

    private void commitTwice(Duration each) {
        commit(0);
        answerAfter(each);
        commit(1);
        answerAfter(each);
    }

    private void answerAfter(Duration time) {
        thread.advance(time);
        coordinator.admitAll(CLAIM);
        upstream.answerAll();
    }

    private void commit(long offset) {
        OffsetCommitRequestData request = new OffsetCommitRequestData()
                .setGroupId("g")
                .setMemberId("a")
                .setGenerationIdOrMemberEpoch(1)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("t")
                        .setPartitions(List.of(new OffsetCommitRequestPartition().setCommittedOffset(offset)))));
        var unused = requests.commit(request, (short) 9, Long.MAX_VALUE, true, () -> false);
    }
}
