package io.muster.core.pool;

import io.muster.core.collection.Partitions;
import io.muster.core.message.MemberProfile;
import io.muster.core.state.Group;
import io.muster.core.state.GroupMember;
import io.muster.core.value.steering.Pool;
import io.muster.core.value.steering.PoolMembers;
import io.muster.core.value.steering.Pools;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Says on which side a member or a partition is. Each pool is a side, numbered by its place, and the last side has the rest.
 * An instance serves one state of a group, and costs O(members) to make. It matches only the ids that the patterns have not met yet.
 */
public final class Sides {
    /** The reader of a partition that only strict pools could read. */
    public static final int NOBODY = -1;

    private final Pools pools;
    private final Map<String, Integer> pooled = new HashMap<>();
    private final List<Partitions<String>> shares;

    public Sides(Group group) {
        pools = group.pools();
        shares = pools.rules().stream()
                .map(pool -> pools.partitionsOf(pool).share())
                .toList();
        if (pools.isEmpty()) {
            return;
        }
        ToIntFunction<MemberProfile> matcher = matcher(pools);
        List<? extends GroupMember> members = group.typed().members().all();
        Map<String, Integer> byProcess = new HashMap<>();
        members.forEach(member -> byProcess.merge(processOf(member), matcher.applyAsInt(member.profile()), Math::min));
        members.forEach(member -> pooled.put(member.id(), byProcess.get(processOf(member))));
    }

    /** The threads of a Streams instance share their state, so they stay on one side. */
    private static String processOf(GroupMember member) {
        return member.profile().processId().isEmpty()
                ? member.id()
                : member.profile().processId();
    }

    /** Finds the side of one member by itself. */
    public static ToIntFunction<MemberProfile> matcher(Pools pools) {
        List<PoolMembers.Test> tests =
                pools.rules().stream().map(pool -> pool.members().test()).toList();
        return member -> {
            int side = 0;
            while (side < tests.size()
                    && !tests.get(side).matches(member.client(), member.instanceId(), member.rackId())) {
                side++;
            }
            return side;
        };
    }

    /** The side of the members that are in no pool. It is the last, and the only one of a group without pools. */
    public int rest() {
        return shares.size();
    }

    public int of(String memberId) {
        return pooled.getOrDefault(memberId, rest());
    }

    /** The side whose share has the unit of these topics with this number. */
    public int homeOf(List<String> topics, int number) {
        for (int side = 0; side < rest(); side++) {
            for (String topic : topics) {
                if (shares.get(side).contains(topic, number)) {
                    return side;
                }
            }
        }
        return rest();
    }

    /** The sides that may read another's share if it cannot: first the rest, then the pools that are not strict, largest first. */
    public List<Integer> substitutes() {
        return IntStream.rangeClosed(0, rest())
                .filter(side -> side == rest() || !pool(side).strict())
                .boxed()
                .sorted(Comparator.comparingInt(side ->
                        side == rest() ? Integer.MIN_VALUE : -shares.get(side).size()))
                .toList();
    }

    /** Whether the side's members keep copies of all state while they have no tasks: those of a pool of 0%, or the rest beside one of 100%. */
    public boolean warmsUp(int side) {
        return side == rest()
                ? pools.rules().stream().anyMatch(pool -> pool.warmsUp() && pool.share() == Pool.WHOLE)
                : pool(side).warmsUp()
                        && pool(side).share() == 0
                        && pool(side).scope().isEmpty();
    }

    /** Whether the number of the side's members says nothing about which version of a topology should do the group's work. */
    public boolean isMinor(int side) {
        return side == rest()
                ? 2 * pools.shared() > Pool.WHOLE
                : pool(side).share() < (pool(side).strict() ? Pool.WHOLE : Pool.WHOLE / 2);
    }

    private Pool pool(int side) {
        return pools.rules().get(side);
    }
}
