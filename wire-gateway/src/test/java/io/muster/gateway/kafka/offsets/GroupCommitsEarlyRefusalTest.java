package io.muster.gateway.kafka.offsets;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.CommitCommand;
import io.muster.core.value.GroupError;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.junit.jupiter.api.Test;

/** Nothing is tried again for a client that has already got an error. */
class GroupCommitsEarlyRefusalTest extends GroupCommitsFixture {
    private boolean refusedEarly;

    private final CompletableFuture<OffsetCommitResponseData> answer = commits.submit(
            CompletableFuture.completedFuture(plain(request(1), 9)), deadlineNanos(), true, () -> refusedEarly);

    @Test
    void retriableRefusal_afterAnEarlyRefusal_endsTheCommit() {
        refusedEarly = true;

        coordinator.refuse(GroupError.COORDINATOR_NOT_AVAILABLE);

        assertEnded(false);
    }

    @Test
    void refusedIdentity_afterAnEarlyRefusal_endsTheCommit() {
        upstream.claimedAs(NEW);
        coordinator.admitAll(OLD);
        refusedEarly = true;

        upstream.answerAll();

        assertEnded(true);
    }

    private void assertEnded(boolean claimRefused) {
        thread.advance(TIMEOUT);
        assertThat(answer).isDone();
        assertThat(coordinator.admissions).containsExactly("c0");
        assertThat(coordinator.settled).containsExactly(new CommitCommand.Settled("g", "c0", claimRefused));
        assertThat(upstream.stored).isEmpty();
    }
}
