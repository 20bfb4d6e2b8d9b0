package io.muster.core.assignor.partition;

import io.muster.core.collection.Partitions;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.assignment.AssignorChoice;
import io.muster.core.value.assignment.AssignorException;
import java.util.List;
import java.util.SortedMap;
import java.util.UUID;

/** Finds partition assignors. */
public final class PartitionAssignors {
    private static final List<PartitionAssignor> ALL =
            List.of(new UniformPartitionAssignor(), new RangePartitionAssignor());

    /** Those that a node offers unless its configuration names others. */
    public static final AssignorChoice<PartitionAssignor> BUILT_IN = new AssignorChoice<>(ALL, ALL, Missing::new);

    /** What {@code range} means for members of the classic protocol. */
    public static final PartitionAssignor CLASSIC_RANGE = new StickyRangeAssignor();

    private PartitionAssignors() {}

    public static AssignorChoice<PartitionAssignor> of(CoordinatorConfig config) {
        return BUILT_IN.offering(config.onlyConsumer().assignors(), PartitionAssignor.class);
    }

    private record Missing(String name) implements PartitionAssignor {
        @Override
        public boolean isCustom() {
            return true;
        }

        @Override
        public SortedMap<String, Partitions<UUID>> assign(
                SortedMap<String, Member> members, SortedMap<UUID, Topic> topics) {
            throw AssignorException.notLoaded();
        }
    }
}
