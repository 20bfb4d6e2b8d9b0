package io.muster.core.assignor.partition;

import io.muster.core.collection.Partitions;
import java.util.SortedMap;
import java.util.UUID;

/**
 * Has four aims, and gives up none for a later one: even loads, few partitions that are read from another rack, few moves, and an even
 * spread of each topic. With identical subscriptions, loads differ by at most one. Otherwise, no partition could move to a member that has
 * two fewer, unless {@link MixedPlacement} has used up its steps.
 */
final class UniformPartitionAssignor implements PartitionAssignor {
    private static final int MAX_ROUNDS = 3;

    @Override
    public String name() {
        return "uniform";
    }

    @Override
    public SortedMap<String, Partitions<UUID>> assign(
            SortedMap<String, Member> members, SortedMap<UUID, Topic> topics) {
        PartitionTable table = new PartitionTable(members, topics);
        if (!table.hasEqualSubscriptions()) {
            new MixedPlacement(table).place();
        }
        Shares shares = new Shares(table);
        for (int round = 0; round < MAX_ROUNDS && new CheapestPlacement(table, shares).place(); round++) {
            new TopicSpread(table, shares).improve();
            // With different subscriptions, the new loads can allow a nearer placement. The next rebalance must not
            // find it.
            Shares used = shares;
            shares = new Shares(table);
            if (!table.knowsRacks() || shares.isSameAs(used)) {
                break;
            }
        }
        return table.targets();
    }
}
