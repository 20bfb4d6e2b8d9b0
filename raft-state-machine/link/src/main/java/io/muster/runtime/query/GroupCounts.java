package io.muster.runtime.query;

import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** The numbers of a shard's groups, members and claims at one time. All are 0 on a node that does not lead the shard. */
public final class GroupCounts {
    private final Map<Kind, Long> groups = new HashMap<>();
    private final Map<GroupType, Long> members = new EnumMap<>(GroupType.class);
    private final ClaimCounts claims;

    private record Kind(GroupType type, GroupState state) {}

    public GroupCounts(ClaimCounts claims) {
        this.claims = claims;
    }

    public void add(GroupSummary group) {
        groups.merge(new Kind(group.type(), group.state()), 1L, Long::sum);
        members.merge(group.type(), (long) group.members(), Long::sum);
    }

    public long groups(GroupType type, GroupState state) {
        return groups.getOrDefault(new Kind(type, state), 0L);
    }

    public long members(GroupType type) {
        return members.getOrDefault(type, 0L);
    }

    public ClaimCounts claims() {
        return claims;
    }
}
