package io.muster.gateway.kafka.offsets;

import io.muster.core.message.MemberRequest;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.gateway.SampleRequests;
import io.muster.gateway.kafka.order.VirtualThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** One connection's commits of one group, with a scripted coordinator, a fake broker and virtual time. */
abstract class GroupCommitsFixture {
    static final ClaimIdentity OLD = new ClaimIdentity("old", 1);
    static final ClaimIdentity NEW = new ClaimIdentity("new", 1);
    static final Duration TIMEOUT = Duration.ofSeconds(25);

    final ScriptedCoordinator coordinator = new ScriptedCoordinator();
    final UpstreamGroup upstream = new UpstreamGroup();
    final List<CompletableFuture<OffsetCommitResponseData>> answers = new ArrayList<>();
    private int ids;
    final VirtualThread thread = new VirtualThread();
    private final RetryingCoordinator retrying = new RetryingCoordinator(coordinator, thread);
    final GroupCommits commits = new GroupCommits(
            retrying,
            upstream,
            new ConnectionAdmissions(
                    retrying, thread, () -> "c" + ids++, MemberRequest.Connection.justOpened("connection")),
            true);

    CompletableFuture<OffsetCommitResponseData> submit(Commit commit) {
        return commits.submit(CompletableFuture.completedFuture(commit), deadlineNanos(), true, () -> false);
    }

    long deadlineNanos() {
        return thread.nanoTime() + TIMEOUT.toNanos();
    }

    void send(long offset) {
        answers.add(commit(offset));
    }

    CompletableFuture<OffsetCommitResponseData> commit(long offset) {
        return submit(plain(request(offset), 9));
    }

    Commit plain(OffsetCommitRequestData request, int version) {
        return new Commit(
                new CommitMessages(request, (short) version, upstream.maxVersion(ApiKeys.OFFSET_COMMIT)), Map.of());
    }

    static OffsetCommitRequestData request(long offset) {
        return SampleRequests.commit("a", 1, offset).setGroupInstanceId("i1");
    }

    static OffsetCommitRequestPartition partition(int index, long offset) {
        return new OffsetCommitRequestPartition().setPartitionIndex(index).setCommittedOffset(offset);
    }

    static Errors errorOf(CompletableFuture<OffsetCommitResponseData> answer) {
        OffsetCommitResponseData response = answer.join();
        return Errors.forCode(response.topics().get(0).partitions().get(0).errorCode());
    }
}
