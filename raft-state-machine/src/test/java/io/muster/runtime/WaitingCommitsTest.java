package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.Command;
import io.muster.core.message.Response;
import io.muster.core.message.Response.ConsumerHeartbeatResponse;
import io.muster.core.value.GroupError;
import io.muster.runtime.budget.QueuedCommands;
import io.muster.runtime.budget.ShardMemory;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A commit waits for a new leader's fence, at no cost to its sender or its group. */
final class WaitingCommitsTest extends RunningGroupFixture {
    private static final long TIMEOUT_MILLIS = Command.DEFAULT_TIMEOUT_MILLIS + 4_000;

    /** Has room for two waiting commits of one group. */
    private static final long QUEUE_BYTES = 16 * 1024;

    private CompletableFuture<Response> waiting;

    @Override
    ShardFixture newShard() {
        return new ShardFixture(
                CONFIG,
                new ShardMemory(
                        ShardMemory.unlimited().shardBytes(),
                        ShardMemory.unlimited().groupBytes(),
                        new QueuedCommands(QUEUE_BYTES)));
    }

    @BeforeEach
    void letACommitWait() {
        claims.hold(BrokerOperation.Fence.class);
        failOver();
        waiting = shard.leader().submit(commit("g", "connection", 0), TIMEOUT_MILLIS);
        shard.run(10);
    }

    @Test
    void commit_withinItsSendersTimeout_isNotPolled_andIsWokenByTheFence() {
        long before = decided();

        shard.run(TIMEOUT_MILLIS - 100);
        assertThat(waiting).isNotDone();
        assertThat(decided()).isEqualTo(before);

        claims.release();
        shard.run(10);
        assertAdmitted(waiting);
    }

    @Test
    void commit_atItsSendersTimeout_isRefused() {
        shard.run(TIMEOUT_MILLIS);

        assertThat(waiting)
                .isCompletedWithValue(new Response.CommitRefused(GroupError.COORDINATOR_NOT_AVAILABLE, true));
    }

    @Test
    void keepAlive_behindAWaitingCommit_needsNoDecision() {
        shard.ask(beat("g", "m", epoch));
        long before = decided();

        assertThat(shard.ask(beat("g", "m", epoch))).isInstanceOf(ConsumerHeartbeatResponse.class);

        assertThat(decided()).isEqualTo(before);
        assertThat(waiting).isNotDone();
    }

    @Test
    void commit_beyondItsGroupsRoomToWait_isRefused_untilOthersAreAnswered() {
        assertThat(submit(commit("g", "connection", 1))).isNotDone();

        assertThat(shard.ask(commit("g", "connection", 2)))
                .isInstanceOfSatisfying(
                        Response.Refused.class,
                        refused -> assertThat(refused.error()).isEqualTo(GroupError.COORDINATOR_LOAD_IN_PROGRESS));

        shard.run(Command.DEFAULT_TIMEOUT_MILLIS);
        assertThat(submit(commit("g", "connection", 2))).isNotDone();
    }
}
