package io.muster.cluster.simulation.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.simulation.node.ShardProcess;
import io.muster.core.state.Group;
import io.muster.runtime.InspectedLeader;
import java.util.HashMap;
import java.util.Map;

/** Only dormant groups leave a leader's memory. The other checks show that they work once they are back. */
public final class EvictionChecks {
    /** By group: the term in which it was evicted, until it has members again. */
    private final Map<String, Long> evictedIn = new HashMap<>();

    private int evictions;
    private int returns;

    int evictions() {
        return evictions;
    }

    /** How often a group got members from the leadership that had evicted it. */
    int returns() {
        return returns;
    }

    public void check(ShardProcess leader, String groupId) {
        Long term = InspectedLeader.term(leader.shard());
        if (InspectedLeader.isEvicted(leader.shard(), groupId)) {
            if (!term.equals(evictedIn.put(groupId, term))) {
                evictions++;
                assertThat(leader.group(groupId)).as("an evicted group").matches(Group::isDormant);
            }
        } else if (hasMembers(leader, groupId) && term.equals(evictedIn.remove(groupId))) {
            returns++;
        }
    }

    private static boolean hasMembers(ShardProcess leader, String groupId) {
        return InspectedLeader.settledGroup(leader.shard(), groupId)
                .filter(group -> !group.typed().isEmpty())
                .isPresent();
    }
}
