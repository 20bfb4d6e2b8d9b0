package io.muster.core.assignor.partition;

import io.muster.core.collection.Partitions;
import java.util.SortedMap;
import java.util.UUID;

/**
 * Spreads partitions evenly across topics and moves as few as possible. With identical subscriptions, loads differ by at most one.
 * Otherwise, no partition could move to a member that has two fewer, unless {@link MixedPlacement} has used up its steps.
 */
final class UniformPartitionAssignor implements PartitionAssignor {
    @Override
    public String name() {
        return "uniform";
    }

    @Override
    public SortedMap<String, Partitions<UUID>> assign(
            SortedMap<String, Member> members, SortedMap<UUID, Topic> topics) {
        PartitionTable table = new PartitionTable(members, topics);
        if (table.hasEqualSubscriptions()) {
            new EqualPlacement(table).place();
        } else {
            new MixedPlacement(table).place();
        }
        return table.targets();
    }
}
