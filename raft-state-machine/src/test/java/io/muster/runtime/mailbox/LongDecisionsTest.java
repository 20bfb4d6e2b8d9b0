package io.muster.runtime.mailbox;

import static io.muster.runtime.SampleHeartbeats.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.Response;
import io.muster.core.state.HeapBytes;
import io.muster.core.value.CoordinatorConfig;
import io.muster.runtime.DecisionRounds;
import io.muster.runtime.Defects;
import io.muster.runtime.log.ShardFixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Many requests that are each within the limits do not add up to a long wait for other groups. */
final class LongDecisionsTest {
    private final Defects defects = new Defects();
    private final ShardFixture shard = new ShardFixture(CoordinatorConfig.defaults("test"), defects);

    @Test
    void slowDecisionsOfManyGroups_areProposedOneAtATime_andAllAreAnswered() {
        // Given
        shard.lead();
        List<String> groupIds = IntStream.range(0, 10).mapToObj(i -> "g" + i).toList();
        groupIds.forEach(groupId -> shard.joined(groupId, "first"));
        shard.run(100);
        int entries = shard.entries();
        defects.failOnBatch(commands -> {
            commands.forEach(command -> shard.work(DecisionRounds.MAX_TURN_MILLIS));
            return false;
        });

        // When
        List<CompletableFuture<Response>> answers = groupIds.stream()
                .map(groupId -> shard.leader().submit(join(groupId, "second")))
                .toList();
        shard.run(10_000);

        // Then
        assertThat(shard.entries() - entries).isGreaterThanOrEqualTo(groupIds.size());
        assertThat(answers).allMatch(answer -> answer.getNow(null) instanceof Response.ConsumerHeartbeatResponse);
    }

    @Test
    void largeCommandsOfOneGroup_areTakenInBatches_inTheirOrder() {
        // Given
        ArrivalQueue queue = new ArrivalQueue();
        List<PendingCommand> arrived = IntStream.range(0, 10)
                .mapToObj(i -> new PendingCommand(megabyte("a" + i), 0, 0, "", new CompletableFuture<>()))
                .toList();
        arrived.forEach(queue::add);

        // When
        List<List<PendingCommand>> batches = new ArrayList<>();
        while (!queue.isEmpty()) {
            batches.add(queue.takeBatch());
        }

        // Then
        assertThat(batches).extracting(List::size).containsExactly(4, 4, 2);
        assertThat(batches.stream().flatMap(List::stream)).containsExactlyElementsOf(arrived);
    }

    private static Command megabyte(String admissionId) {
        Command command = new CommitCommand.AdmitDelete("g", admissionId, Set.of("t".repeat(1 << 20)));
        assertThat(HeapBytes.of(command)).isBetween(ArrivalQueue.MAX_BATCH_BYTES / 4, ArrivalQueue.MAX_BATCH_BYTES / 3);
        return command;
    }
}
