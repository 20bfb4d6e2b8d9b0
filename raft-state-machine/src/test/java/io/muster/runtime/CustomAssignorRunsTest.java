package io.muster.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.muster.core.assignor.partition.PartitionAssignor;
import io.muster.core.assignor.partition.PartitionAssignors;
import io.muster.core.collection.Partitions;
import io.muster.core.state.TypedGroup;
import io.muster.core.value.ChangedConfigs;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.assignment.AssignorException;
import io.muster.core.value.assignment.AssignorFailure.Reason;
import io.muster.runtime.port.CustomAssignor;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** A shard's leader hands the runs of a custom assignor to its threads, and goes on meanwhile. */
final class CustomAssignorRunsTest {
    private final HeldAssignor assignor = new HeldAssignor();
    private final ShardFixture shard = new ShardFixture(
            ChangedConfigs.withAssignors(CoordinatorConfig.defaults("test"), List.of(assignor), List.of()));

    private record Run(String groupId, boolean timedOutBefore, Runnable finish, CompletableFuture<?> result) {}

    /** Its runs end when the test says so. */
    private static final class HeldAssignor implements CustomAssignor, PartitionAssignor {
        final List<Run> runs = new ArrayList<>();

        @Override
        public String name() {
            return "held";
        }

        @Override
        public <T> CompletableFuture<T> start(String groupId, boolean timedOutBefore, Supplier<T> work) {
            CompletableFuture<T> result = new CompletableFuture<>();
            runs.add(new Run(groupId, timedOutBefore, () -> result.complete(work.get()), result));
            return result;
        }

        @Override
        public <T> T preview(Supplier<T> work) {
            return work.get();
        }

        @Override
        public SortedMap<String, Partitions<UUID>> assign(
                SortedMap<String, Member> members, SortedMap<UUID, Topic> topics) {
            return PartitionAssignors.BUILT_IN.standard().assign(members, topics);
        }
    }

    @Test
    void runThatTimesOut_isCounted_andRepeatedAtALaterHeartbeat_whileOtherGroupsGoOn() {
        // Given
        shard.lead();
        int epoch = shard.joined("slow", "a").memberEpoch();
        shard.joined("quick", "b");
        assignor.runs.get(1).finish().run();
        shard.run(10);
        assertThat(hasTarget("quick")).isTrue();
        assertThat(hasTarget("slow")).isFalse();

        // When
        assignor.runs.get(0).result().completeExceptionally(new AssignorException(Reason.TIMEOUT, "hangs"));
        shard.run(10);
        for (int beat = 0; beat < 12; beat++) {
            shard.ask(SampleHeartbeats.beat("slow", "a", epoch));
            shard.run(100);
        }

        // Then
        assertThat(shard.leader().counters().assignorFailures(Reason.TIMEOUT)).isOne();
        assertThat(assignor.runs)
                .extracting(Run::groupId, Run::timedOutBefore)
                .containsExactly(tuple("slow", false), tuple("quick", false), tuple("slow", true));
        assignor.runs.get(2).finish().run();
        shard.run(10);
        assertThat(hasTarget("slow")).isTrue();
    }

    private boolean hasTarget(String groupId) {
        TypedGroup group = shard.settledGroup(groupId).orElseThrow().typed();
        return group.assignmentEpoch() == group.groupEpoch();
    }
}
