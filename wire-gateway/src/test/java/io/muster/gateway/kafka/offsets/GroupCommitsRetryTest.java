package io.muster.gateway.kafka.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.CommitCommand;
import io.muster.core.value.GroupError;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A commit that meets a transient error is retried until its deadline. */
class GroupCommitsRetryTest extends GroupCommitsFixture {
    @Test
    void commit_thatUpstreamKeepsRefusing_isToldToTryAgain() {
        // Given
        upstream.claimedAs(NEW);
        CompletableFuture<OffsetCommitResponseData> answer = commit(1);

        // When
        int tries = 0;
        while (!answer.isDone()) {
            tries += coordinator.unanswered();
            coordinator.admitAll(OLD);
            upstream.answerAll();
            thread.advance(Duration.ofMillis(10));
        }

        // Then
        assertThat(errorOf(answer)).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(thread.nanoTime())
                .isBetween(TIMEOUT.toNanos(), TIMEOUT.plusSeconds(2).toNanos());
        assertThat(tries).isLessThan(50);
    }

    @ParameterizedTest
    @EnumSource(names = {"NOT_COORDINATOR", "COORDINATOR_NOT_AVAILABLE", "COORDINATOR_LOAD_IN_PROGRESS"})
    void commit_refusedForAReasonThatPasses_isTriedAgainUnderTheSameAdmission(GroupError error) {
        // Given
        upstream.claimedAs(OLD);
        CompletableFuture<OffsetCommitResponseData> answer = commit(1);

        // When
        for (int refusals = 0; refusals < 10; refusals++) {
            coordinator.refuse(error);
            thread.advance(Duration.ofSeconds(2));
        }
        coordinator.admitAll(OLD);
        upstream.answerAll();

        // Then
        assertThat(errorOf(answer)).isEqualTo(Errors.NONE);
        assertThat(upstream.stored).containsExactly(1L);
        assertThat(coordinator.admissions).hasSize(11).containsOnly("c0");
        assertThat(coordinator.settled).containsExactly(new CommitCommand.Settled("g", "c0", false));
    }

    @Test
    void commit_ofAGroupThatIsBeingClaimed_waitsForTheClaim() {
        // Given
        CompletableFuture<OffsetCommitResponseData> answer = commit(1);

        // When
        coordinator.refuseOne(GroupError.COORDINATOR_NOT_AVAILABLE, true);
        thread.advance(Duration.ofSeconds(1));
        upstream.claimedAs(OLD);
        coordinator.admitAll(OLD);
        upstream.answerAll();

        // Then
        assertThat(errorOf(answer)).isEqualTo(Errors.NONE);
    }

    @Test
    void commit_refusedForAsLongAsTheClientWaits_isRefusedAndSettled() {
        // Given
        CompletableFuture<OffsetCommitResponseData> answer = commit(1);

        // When
        while (!answer.isDone()) {
            if (coordinator.unanswered() > 0) {
                coordinator.refuse(GroupError.NOT_COORDINATOR);
            }
            thread.advance(Duration.ofMillis(10));
        }

        // Then
        assertThat(errorOf(answer)).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(thread.nanoTime()).isBetween(TIMEOUT.minusSeconds(2).toNanos(), TIMEOUT.toNanos());
        assertThat(coordinator.admissions).hasSizeLessThan(50);
        assertThat(coordinator.settled).containsExactly(new CommitCommand.Settled("g", "c0", false));
        assertThat(thread.scheduled()).isZero();
    }

    @Test
    void eachTry_saysHowOldTheConnectionIsByThen() {
        // Given
        thread.advance(Duration.ofSeconds(3));
        send(1);

        // When
        coordinator.refuse(GroupError.NOT_COORDINATOR);
        thread.advance(Duration.ofSeconds(5));

        // Then
        assertThat(coordinator.agesMillis).hasSize(2);
        assertThat(coordinator.agesMillis.get(0)).isEqualTo(3_000);
        assertThat(coordinator.agesMillis.get(1)).isGreaterThan(3_000);
    }

    @Test
    void commit_whoseTurnComesLate_isTriedNoLongerThanUntilItsDeadline() {
        // Given
        long deadlineNanos = deadlineNanos();
        thread.advance(TIMEOUT.minusSeconds(5));
        CompletableFuture<OffsetCommitResponseData> answer = commits.submit(
                CompletableFuture.completedFuture(plain(request(1), 9)), deadlineNanos, true, () -> false);

        // When
        while (!answer.isDone()) {
            if (coordinator.unanswered() > 0) {
                coordinator.refuse(GroupError.NOT_COORDINATOR);
            }
            thread.advance(Duration.ofMillis(10));
        }

        // Then
        assertThat(errorOf(answer)).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(thread.nanoTime())
                .isBetween(deadlineNanos - TIMEOUT.dividedBy(10).toNanos(), deadlineNanos);
    }

    @Test
    void commits_behindOneThatIsTriedAgain_keepTheirOrder() {
        // Given
        upstream.claimedAs(OLD);
        send(1);
        send(2);

        // When
        coordinator.refuse(GroupError.NOT_COORDINATOR);
        coordinator.admitAll(OLD);
        assertThat(upstream.unanswered()).isZero();
        thread.advance(Duration.ofSeconds(1));
        coordinator.admitAll(OLD);
        upstream.answerAll();

        // Then
        assertThat(upstream.stored).containsExactly(1L, 2L);
    }
}
