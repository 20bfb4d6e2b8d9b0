package io.muster.core.versions;

import static io.muster.core.streams.TopologyNotation.subtopology;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.assignor.task.TaskAssignor.LocalState;
import io.muster.core.collection.Partitions;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What the assignor learns of the state of a member of version 1. */
class CommonTaskIdsTest {
    private static final Subtopology NARROW = subtopology("0", "a", "+log-a");
    private static final Subtopology WIDE = subtopology("1", "b", "+log-b");
    private static final Subtopology WITH_STORE = subtopology("2", "c", "+log-c");

    private final CommonTaskIds ids = new CommonTaskIds(
            1,
            List.of(
                    range("both", 0, 2, Map.of(1, List.of(NARROW, WIDE))),
                    range("rest", 2, 4, Map.of(1, List.of(WIDE))),
                    range("store removed", 1, 3, Map.of(0, List.of(WITH_STORE), 1, List.of(subtopology("2", "c")))),
                    range("stateless", 0, 1, Map.of(1, List.of(subtopology("3", "d"))))));

    @Test
    void commonTask_hasCaughtUpOnceAllItsPartsHave() {
        Partitions<String> caughtUp = Partitions.of("0", 0, 1).plus(Partitions.of("1", 0, 3, 4));

        LocalState common = ids.toCommon(new LocalState(Partitions.none(), caughtUp, List.of(), true));

        assertThat(common.caughtUp()).isEqualTo(Partitions.of("both", 0).plus(Partitions.of("rest", 1)));
    }

    @Test
    void stateOfOtherVersionsOnly_isNotWaitedFor() {
        assertThat(ids.toCommon(LocalState.UNKNOWN).unobservable()).isEqualTo(Partitions.of("store removed", 0, 1));
    }

    @Test
    void sums_addUpTheKnownOffsetsOfTasksThatExist() {
        List<TaskOffset> own = List.of(
                new TaskOffset("0", 0, 10),
                new TaskOffset("1", 0, 5),
                new TaskOffset("1", 1, Long.MAX_VALUE),
                new TaskOffset("1", 3, 7),
                new TaskOffset("1", 4, 9));

        assertThat(ids.sums(own)).containsExactly(new TaskOffset("both", 0, 15), new TaskOffset("rest", 1, 7));
    }

    private static TaskRange range(String id, int from, int to, Map<Integer, List<Subtopology>> byVersion) {
        return new TaskRange(id, from, to, new TreeMap<>(byVersion));
    }
}
