package io.muster.core.group;

import io.muster.core.group.Conflicts.Operation;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.Response.Refused;
import io.muster.core.pool.Units;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.GroupType;
import io.muster.core.value.steering.PartitionScope;
import io.muster.core.value.steering.Pool;
import io.muster.core.value.steering.PoolChange;
import io.muster.core.value.steering.PoolMembers;
import io.muster.core.value.steering.Pools;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Refuses a pool that could not be made true. */
final class PoolValidation {
    private static final int MAX_NAME_LENGTH = 63;

    private PoolValidation() {}

    /** @param work empty if the group does not exist yet */
    static Optional<Refused> ofSet(GroupDraft draft, PoolChange change, Pool pool, Optional<PoolRules.Work> work) {
        Group group = draft.group();
        return ofRule(group.pools(), change, pool)
                .or(() -> pool.members().validate())
                .or(() -> ofAll(group.pools().with(pool), pool))
                .or(() -> ofGroup(group, pool))
                .or(() -> work.flatMap(some -> ofWork(some, group.pools().with(pool), pool)))
                .flatMap(ConstraintValidation::invalid)
                .or(() -> change.scope().flatMap(scope -> ConstraintValidation.ofScope(group, scope, Set.of())))
                .or(() -> Conflicts.refusal(Operation.SET_POOL, group));
    }

    private static Optional<String> ofRule(Pools pools, PoolChange change, Pool pool) {
        if (pool.name().length() > MAX_NAME_LENGTH || !pool.name().matches("[A-Za-z0-9][A-Za-z0-9._-]*")) {
            return Optional.of("A pool's name has 1 to " + MAX_NAME_LENGTH
                    + " letters, digits, dots, hyphens and underscores, and begins with a letter or digit.");
        }
        boolean isNew = pools.find(pool.name()).isEmpty();
        if (isNew && pool.members().equals(PoolMembers.NONE)) {
            return Optional.of("There is no pool " + pool.name()
                    + ". To create it, name its members by client id, instance id, rack or host.");
        }
        if (change.share().isPresent() == change.scope().isPresent()
                && (isNew || change.share().isPresent())) {
            return Optional.of("Give the pool either a share or partitions.");
        }
        if (pool.share() < 0 || pool.share() > Pool.WHOLE || pool.scope().all()) {
            return Optional.of("A share is from 0% to 100%.");
        }
        return ClientLimit.POOL_NAMES.refusal(pool.scope().size());
    }

    private static Optional<String> ofAll(Pools pools, Pool pool) {
        boolean anyNames = pools.rules().stream().anyMatch(each -> !each.scope().isEmpty());
        if (pools.shared() > Pool.WHOLE || (pools.shared() == Pool.WHOLE && anyNames)) {
            return Optional.of("The shares would be " + Pool.percent(pools.shared()) + " in all"
                    + (anyNames ? ", besides the partitions that pools name" : "")
                    + ". Lower another pool's share first.");
        }
        return ClientLimit.GROUP_POOLS
                .refusal(pools.rules().size())
                .or(() -> pools.rules().stream()
                        .filter(other -> !other.equals(pool) && other.scope().overlaps(pool.scope()))
                        .map(other -> "Pool " + other.name() + " names some of these partitions already.")
                        .findFirst());
    }

    private static Optional<String> ofGroup(Group group, Pool pool) {
        return pool.warmsUp() && group.is(GroupType.CONSUMER) && !group.typed().isEmpty()
                ? Optional.of("Only Kafka Streams can warm up, and " + group.id() + " is a consumer group.")
                : Optional.empty();
    }

    private static Optional<String> ofWork(PoolRules.Work work, Pools pools, Pool pool) {
        if (pool.isPartial() && !work.obstacle().isEmpty()) {
            return Optional.of("The share must be 0% or 100%, because " + work.obstacle() + ".");
        }
        List<BitSet> named =
                pools.rules().stream().map(each -> unitsIn(work, each.scope())).toList();
        BitSet own = unitsIn(work, pool.scope());
        int units = work.rows().stream().mapToInt(Units::size).sum();
        if (pool.isPartial() && (units == 1 || (units > 0 && own.cardinality() == units))) {
            return Optional.of(
                    "That would be all of the group's work, with what range or a task keeps together. Give the pool 0% or 100%.");
        }
        return named.stream().filter(own::intersects).count() > 1
                ? Optional.of("Another pool names partitions that must stay together with these.")
                : Optional.empty();
    }

    private static BitSet unitsIn(PoolRules.Work work, PartitionScope scope) {
        BitSet units = new BitSet();
        int place = 0;
        for (Units row : work.rows()) {
            for (int number = row.from(); number < row.to(); number++) {
                units.set(place++, row.has(number, scope::contains));
            }
        }
        return units;
    }
}
