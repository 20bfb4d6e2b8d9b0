package io.muster.runtime;

import static io.muster.runtime.ClaimCheckPacer.MAX_IMMEDIATE;
import static io.muster.runtime.ClaimCheckPacer.PAUSE_MILLIS;
import static io.muster.runtime.ClaimQueue.MAX_IN_PROGRESS;
import static io.muster.runtime.ClaimQueue.SILENCE_MILLIS;
import static io.muster.runtime.SampleHeartbeats.beat;
import static io.muster.runtime.SampleHeartbeats.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.Response;
import io.muster.core.value.claim.OffsetsDigest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** How many fences and urgent joins a leader has under way. */
final class ClaimQueueTest extends RunningGroupFixture {
    /** So few that a new leader loads them all at once, in their order. */
    private static final List<String> CROWD = groupIds(MAX_IN_PROGRESS + 10);

    @Test
    void fences_afterAFailOver_areBounded_andEachEndStartsTheNext() {
        List<CompletableFuture<Response>> commits = failOverAndCommit();
        assertThat(claims.fenced()).isEqualTo(CROWD.subList(0, MAX_IN_PROGRESS));

        claims.answerOldest();
        shard.run(10);
        assertThat(claims.fenced()).isEqualTo(CROWD.subList(0, MAX_IN_PROGRESS + 1));

        claims.release();
        shard.run(10);
        assertThat(commits).allSatisfy(RunningGroupFixture::assertAdmitted);
    }

    @Test
    void fence_ofARunningGroup_passesTheFirstFencesOfOthers() {
        // Given
        String running = CROWD.get(0);
        List<CompletableFuture<Response>> commits = failOverAndCommit();
        claims.answerOldest();
        shard.run(10);
        assertAdmitted(commits.get(0));

        // When its member leaves with that commit in flight
        shard.ask(beat(running, "m", -1));
        shard.run(10);

        // Then
        assertThat(claims.fenced()).hasSize(MAX_IN_PROGRESS + 2).endsWith(running);
    }

    @Test
    void fences_thatStayUnanswered_countAsBacklog_andThenLetTheOthersGoOn() {
        failOverAndCommit();

        shard.run(SILENCE_MILLIS - 100);
        assertThat(claims.fenced()).hasSize(MAX_IN_PROGRESS);
        assertThat(shard.leader().isBehind()).isTrue();

        shard.run(100);
        assertThat(claims.fenced()).isEqualTo(CROWD);
        assertThat(shard.leader().isBehind()).isFalse();
    }

    @Test
    void pacedFences_whileCommitsWaitForOthers_arePutOff() {
        // Given
        CROWD.forEach(groupId -> shard.joined(groupId, "m"));
        failOver();
        shard.run(PAUSE_MILLIS);
        claims.hold(BrokerOperation.Fence.class);
        List<String> committing = CROWD.subList(MAX_IMMEDIATE, MAX_IMMEDIATE + MAX_IN_PROGRESS / 4);

        // When
        commitIn(committing);
        shard.run(SILENCE_MILLIS - 100);

        // Then
        assertThat(claims.held).extracting(ScriptedOperations.Call::groupId).isEqualTo(committing);
        claims.release();
        shard.run(PAUSE_MILLIS);
        assertThat(claims.fenced()).containsAll(CROWD).doesNotHaveDuplicates();
    }

    @Test
    void deferredJoins_thatFirstCommitsWaitFor_moveAheadInBoundedNumbers() {
        // Given
        claims.hold(BrokerOperation.Join.class);
        CROWD.forEach(groupId -> assertThat(submit(join(groupId, "m"))).isNotDone());
        claims.held.forEach(call -> call.report().accept(new BrokerOutcome.Vacant(OffsetsDigest.EMPTY)));
        shard.run(10);

        // When
        List<CompletableFuture<Response>> commits = commitIn(CROWD);

        // Then
        assertThat(claims.groupsOf(BrokerOperation.Prioritize.class)).isEqualTo(CROWD.subList(0, MAX_IN_PROGRESS));
        claims.answerOldest();
        shard.run(10);
        assertAdmitted(commits.get(0));
        assertThat(claims.groupsOf(BrokerOperation.Prioritize.class)).hasSize(MAX_IN_PROGRESS + 1);
    }

    /** No connection is on record, so each commit waits for its group's fence. */
    private List<CompletableFuture<Response>> failOverAndCommit() {
        CROWD.forEach(groupId -> shard.joined(groupId, "m"));
        claims.hold(BrokerOperation.Fence.class);
        failOver();
        return commitIn(CROWD);
    }

    private List<CompletableFuture<Response>> commitIn(List<String> groupIds) {
        List<CompletableFuture<Response>> answers = groupIds.stream()
                .map(groupId -> shard.leader().submit(commit(groupId, "connection", 0)))
                .toList();
        shard.run(10);
        return answers;
    }
}
