package io.muster.gateway.kafka.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.CommitCommand.Settled;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.gateway.kafka.order.VirtualThread;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Admissions that cover several commits (ADR 4). */
class SharedAdmissionTest {
    private static final ClaimIdentity OLD = new ClaimIdentity("old", 1);
    private static final ClaimIdentity NEW = new ClaimIdentity("new", 1);
    private final ScriptedCoordinator coordinator = new ScriptedCoordinator();
    private final UpstreamGroup upstream = new UpstreamGroup();
    private final VirtualThread thread = new VirtualThread();
    private final OffsetRequests requests = new OffsetRequests(coordinator, upstream, new TopicNames(), thread);
    private String shared;

    @BeforeEach
    void commitOften() {
        upstream.claimedAs(OLD);
        for (int i = 0; i < ConnectionAdmissions.FREQUENT_COMMITS; i++) {
            commitAndAnswer();
        }
        assertThat(coordinator.settled).hasSize(ConnectionAdmissions.FREQUENT_COMMITS - 1);
        shared = coordinator.admissions.get(ConnectionAdmissions.FREQUENT_COMMITS - 1);
        coordinator.admissions.clear();
        coordinator.settled.clear();
        upstream.stored.clear();
    }

    @Test
    void coveredCommits_doNotReachTheCoordinator() {
        commit(request(0, 1));
        commit(request(0, 2));
        upstream.answerAll();

        assertThat(upstream.stored).containsExactly(1L, 2L);
        assertThat(coordinator.admissions).isEmpty();
        assertThat(coordinator.settled).isEmpty();
    }

    static Stream<OffsetCommitRequestData> uncovered() {
        return Stream.of(
                request(1, 1),
                request(0, 1).setMemberId("b"),
                request(0, 1).setMemberId(""),
                request(0, 1).setGroupId("h"),
                request(0, 1).setGroupInstanceId("i"),
                request(0, 1).setGenerationIdOrMemberEpoch(2));
    }

    @ParameterizedTest
    @MethodSource("uncovered")
    void commit_thatDiffers_needsItsOwnAdmission(OffsetCommitRequestData request) {
        commit(request);

        assertThat(coordinator.unanswered()).isOne();
        assertThat(upstream.unanswered()).isZero();
    }

    @Test
    void admission_isSettledAfterItsPeriod_butNotBeforeItsLastCommit() {
        commit(request(0, 1));

        thread.advance(ConnectionAdmissions.PERIOD);
        assertThat(coordinator.settled).isEmpty();
        upstream.answerAll();

        assertThat(coordinator.settled).containsExactly(new Settled("g", shared, false));
    }

    @Test
    void nextPeriod_needsOneAdmission_evenIfCommitsOverlap() {
        thread.advance(ConnectionAdmissions.PERIOD);
        commit(request(0, 1));
        commit(request(0, 2));
        coordinator.admitOne(OLD);

        commit(request(0, 3));
        assertThat(coordinator.unanswered()).isOne();
        coordinator.admitOne(OLD);
        upstream.answerAll();

        assertThat(upstream.stored).containsExactly(1L, 2L, 3L);
    }

    @Test
    void member_thatFallsQuiet_isForgotten() {
        thread.advance(ConnectionAdmissions.PERIOD.multipliedBy(2));
        assertThat(thread.scheduled()).isZero();

        commitAndAnswer();

        assertThat(coordinator.settled).hasSize(2);
    }

    @Test
    void endedAdmission_isSettledAtOnce_andCoversNothing() {
        requests.endAdmissions(Set.of("g"));
        commit(request(0, 1));

        assertThat(coordinator.settled).containsExactly(new Settled("g", shared, false));
        assertThat(coordinator.unanswered()).isOne();
    }

    @Test
    void fence_hasAllCommitsAdmittedAgain_inOrder() {
        upstream.claimedAs(NEW);
        commit(request(0, 1));
        commit(request(0, 2));

        upstream.answerOne();
        commit(request(0, 3));
        upstream.answerAll();
        coordinator.admitAll(NEW);
        upstream.answerAll();

        assertThat(upstream.stored).containsExactly(1L, 2L, 3L);
        assertThat(coordinator.settled).containsOnlyOnce(new Settled("g", shared, true));
    }

    @Test
    void commitWithUnknownOutcome_leavesItsAdmissionUnsettled() {
        commit(request(0, 1));

        upstream.breakConnection();
        commit(request(0, 2));
        thread.advance(ConnectionAdmissions.PERIOD);

        assertThat(coordinator.unanswered()).isOne();
        assertThat(coordinator.settled).isEmpty();
    }

    @Test
    void commitsThatMayBeRepeated_overlapOnlyUnderASharedAdmission() {
        requests.avoidOverlap();
        commit(request(0, 1));
        commit(request(0, 2));
        assertThat(upstream.unanswered()).isEqualTo(2);
        upstream.answerAll();

        thread.advance(ConnectionAdmissions.PERIOD.multipliedBy(3));
        commit(request(0, 3));
        commit(request(0, 4));
        coordinator.admitAll(OLD);
        assertThat(upstream.unanswered()).isOne();

        upstream.answerAll();
        assertThat(upstream.stored).endsWith(1L, 2L, 3L, 4L);
    }

    @Test
    void commitsThatMayBeRepeated_waitInOrderForABrokerThatLoads() {
        requests.avoidOverlap();
        thread.advance(ConnectionAdmissions.PERIOD.multipliedBy(3));
        upstream.refuses(0, Errors.COORDINATOR_LOAD_IN_PROGRESS);
        var first = requests.commit(request(0, 3), (short) 9, Long.MAX_VALUE, true, () -> false);
        commit(request(0, 4));
        coordinator.admitAll(OLD);
        upstream.answerAll();
        assertThat(first).isNotDone();

        upstream.refuses(0, Errors.NONE);
        coordinator.admitAll(OLD);
        upstream.answerAll();

        assertThat(GroupCommitsFixture.errorOf(first.thenApply(OffsetCommitResponseData.class::cast)))
                .isEqualTo(Errors.NONE);
        assertThat(upstream.stored).endsWith(3L, 4L);
    }

    @Test
    void commit_behindOneThatWillBeRepeated_isRefusedToo() {
        requests.avoidOverlap();
        thread.advance(ConnectionAdmissions.PERIOD.multipliedBy(3));
        upstream.refuses(0, Errors.NOT_COORDINATOR);
        commit(request(0, 3));
        var later = requests.commit(request(0, 4), (short) 9, Long.MAX_VALUE, true, () -> false);
        coordinator.admitAll(OLD);

        upstream.answerOne();

        assertThat(upstream.unanswered()).isZero();
        assertThat(GroupCommitsFixture.errorOf(later.thenApply(OffsetCommitResponseData.class::cast)))
                .isEqualTo(Errors.NOT_COORDINATOR);
    }

    private void commitAndAnswer() {
        commit(request(0, 0));
        coordinator.admitOne(OLD);
        upstream.answerAll();
    }

    private void commit(OffsetCommitRequestData request) {
        var unused = requests.commit(request, (short) 9, Long.MAX_VALUE, true, () -> false);
    }

    private static OffsetCommitRequestData request(int partition, long offset) {
        return new OffsetCommitRequestData()
                .setGroupId("g")
                .setMemberId("a")
                .setGenerationIdOrMemberEpoch(1)
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("t")
                        .setPartitions(List.of(new OffsetCommitRequestPartition()
                                .setPartitionIndex(partition)
                                .setCommittedOffset(offset)))));
    }
}
