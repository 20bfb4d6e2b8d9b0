package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Response;
import io.muster.core.value.CoordinatorConfig;
import java.util.List;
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
            commands.forEach(command -> shard.work(DecisionRounds.MAX_ROUND_MILLIS));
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
}
