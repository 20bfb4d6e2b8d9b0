package io.muster.admin.steering;

import static io.muster.core.value.steering.PartitionOffsets.NONE;
import static io.muster.rpc.proto.AdminWire.StartOffset.START_OFFSET_LATEST;
import static io.muster.rpc.proto.AdminWire.StartOffset.START_OFFSET_NONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Context;
import io.grpc.Deadline;
import io.muster.admin.AdminNode;
import io.muster.admin.call.CallThreads;
import io.muster.admin.call.LeaderCalls;
import io.muster.admin.call.LocalGroups;
import io.muster.admin.call.WorkLimit;
import io.muster.core.GroupStory;
import io.muster.core.collection.Partitions;
import io.muster.core.consumer.ConsumerStoryScript;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.OperatorCommand;
import io.muster.core.value.steering.ConstraintRequest;
import io.muster.core.value.steering.PartitionOffsets;
import io.muster.core.value.steering.PartitionScope;
import io.muster.rpc.client.AdminPeers;
import io.muster.rpc.proto.AdminWire.StartOffset;
import io.muster.rpc.proto.AdminWire.UncommittedPartitions;
import io.muster.rpc.proto.AdminWire.UncommittedPartitions.Partition;
import io.muster.session.OneShard;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The real core decides on a stopped consumer group that has counted two partitions of foo. Each log has the offsets 5 to 100. */
final class StartOffsetsTest {
    private static final int EARLIER = 1;
    private static final int ADDED = 2;

    private final ConsumerStoryScript script = new ConsumerStoryScript();
    private final AdminNode node = new AdminNode("node1", "node1");
    private final WorkLimit limit = new WorkLimit("offsets", 1);
    private final StartOffsets offsets = new StartOffsets(
            new LocalGroups(node, new LeaderCalls(OneShard.NODE, node, new AdminPeers(List.of(), null))),
            new FirstCommits(node, (_, operation, report) -> answer(operation, report)),
            limit);

    private long committedInFirst = NONE;
    private boolean hasLeader = true;
    private boolean isSilent;
    private Optional<BrokerOutcome> readFailure = Optional.empty();
    private BrokerOutcome commitOutcome = new BrokerOutcome.OffsetsSet();
    private Consumer<Consumer<BrokerOutcome>> onCommit = report -> report.accept(commitOutcome);

    StartOffsetsTest() throws IOException {
        node.story = Optional.of(script.story());
        var _ = script.play("""
            > topics foo=2
            > join m1 topics=foo
            > commit c1 m1 2 foo 0
            > settled c1
            > leave m1
            """);
    }

    @AfterEach
    void stop() {
        limit.close();
        node.close();
    }

    @Test
    void pause_whoseCommitFails_isRefused() {
        commitOutcome = new BrokerOutcome.OffsetsRefused("No READ.");

        assertNeedsNone("no usable offset for foo-1,", "Muster cannot commit one: No READ.");
    }

    @Test
    void pause_ofAPartitionWithoutALeader_isRefused_andSaysWhy() {
        hasLeader = false;

        assertNeedsNone("no usable offset for foo-1,", "the log of foo-1 cannot be read");
    }

    @Test
    void pause_whoseReadFails_isRefused() {
        readFailure = Optional.of(new BrokerOutcome.Unavailable("no gateway"));

        assertNeedsNone("cannot check the group's offsets: no gateway.");
    }

    @Test
    void pause_whoseReadTimesOut_isRefused() {
        isSilent = true;

        // The deadline is always a millisecond away: its clock stands still, and its timer gets no thread.
        Deadline near = Deadline.after(1, TimeUnit.MILLISECONDS, new Deadline.Ticker() {
            @Override
            public long nanoTime() {
                return 0;
            }
        });
        try (Context.CancellableContext call =
                Context.current().withDeadline(near, new ScheduledThreadPoolExecutor(1, _ -> null))) {
            call.run(() -> assertNeedsNone("the brokers did not answer in time"));
        }
    }

    @Test
    void pause_whoseCallerLeavesDuringTheCommit_isNotSubmitted_andSettlesItsAdmission() {
        // Given
        CompletableFuture<Consumer<BrokerOutcome>> commit = new CompletableFuture<>();
        onCommit = commit::complete;
        Context.CancellableContext call = Context.ROOT.withCancellation();
        CompletableFuture<?> paused = CallThreads.start(call, () -> pause(EARLIER, START_OFFSET_LATEST));
        assertThat(commit).succeedsWithin(Duration.ofSeconds(60));

        // When
        call.close();
        assertThat(paused)
                .failsWithin(Duration.ofSeconds(60))
                .withThrowableThat()
                .withMessageContaining("CANCELLED");
        commit.join().accept(commitOutcome);

        // Then
        Awaitility.await().until(() -> node.commands.getLast() instanceof CommitCommand.Settled);
        assertThat(node.commands).noneMatch(OperatorCommand.Pause.class::isInstance);
    }

    @Test
    void freeze_ofACallThatHasEnded_isNotSubmitted() {
        Context.CancellableContext call = Context.ROOT.withCancellation();
        call.close();
        OperatorCommand freeze = new OperatorCommand.Freeze(GroupStory.GROUP, 60_000, false, "");

        assertThatThrownBy(() -> call.call(() -> offsets.around(freeze, START_OFFSET_LATEST)))
                .hasMessageContaining("CANCELLED");

        assertThat(node.commands).doesNotContain(freeze);
    }

    @Test
    void pause_ofAnAddedPartition_commitsItsBeginning() {
        committedInFirst = 10;

        assertThat(pause(ADDED, START_OFFSET_LATEST).getStoredList())
                .extracting(Partition::getOffset)
                .containsExactly(5L);
    }

    @Test
    void pause_aboveTheCountOfATopicWithoutOffsets_followsTheChoice() {
        assertThat(pause(ADDED, START_OFFSET_LATEST).getStoredList())
                .extracting(Partition::getOffset)
                .containsExactly(100L);
    }

    @Test
    void failedSeek_risksAnAddedPartition_onlyIfItsTopicHasNoOffsets() {
        assertThat(atRisk()).containsExactly(EARLIER, ADDED);

        committedInFirst = 10;

        assertThat(atRisk()).containsExactly(EARLIER);
    }

    private List<Integer> atRisk() {
        List<PartitionOffsets> sought = List.of(offsetsOf(EARLIER), offsetsOf(ADDED));
        return offsets.atRiskAmong(script.story().snapshot().snapshot(), sought).stream()
                .map(Partition::getPartition)
                .toList();
    }

    private void assertNeedsNone(String... reasons) {
        assertThatThrownBy(() -> pause(EARLIER, START_OFFSET_LATEST))
                .hasMessageContainingAll("Nothing was paused", "--uncommitted none")
                .hasMessageContainingAll(reasons);
        assertThat(script.story().group().constraints().hasPauses()).isFalse();

        var _ = pause(EARLIER, START_OFFSET_NONE);

        assertThat(script.story().group().constraints().hasPauses()).isTrue();
    }

    private UncommittedPartitions pause(int partition, StartOffset choice) {
        PartitionScope scope = PartitionScope.of(Partitions.of("foo", partition));
        return offsets.around(
                        new OperatorCommand.Pause(GroupStory.GROUP, scope, new ConstraintRequest("ops", 0, "")), choice)
                .getUncommitted();
    }

    private void answer(BrokerOperation operation, Consumer<BrokerOutcome> report) {
        if (!(operation instanceof BrokerOperation.ReadOffsets read)) {
            onCommit.accept(report);
        } else if (!isSilent) {
            List<PartitionOffsets> all = new ArrayList<>();
            read.scope().partitions().forEach((_, number) -> all.add(offsetsOf(number)));
            report.accept(readFailure.orElse(new BrokerOutcome.OffsetsRead(all)));
        }
    }

    private PartitionOffsets offsetsOf(int partition) {
        long committed = partition == 0 ? committedInFirst : NONE;
        return hasLeader
                ? new PartitionOffsets("foo", partition, committed, 5, 100, NONE, 100)
                : new PartitionOffsets("foo", partition, committed, NONE, NONE, NONE, NONE);
    }
}
