package io.muster.cluster.simulation;

import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.message.OperatorCommand;
import java.util.List;

/** Now and then freezes a group, or throws everybody out of it and deletes it; the members find it gone and found it again. */
final class SimulatedOperator {
    private final VirtualTime time;
    private final SimulatedCluster cluster;
    private final String groupId;
    private final List<MemberKey> members;

    SimulatedOperator(SimulatedCluster cluster, String groupId, List<String> memberIds) {
        this.time = cluster.time();
        this.cluster = cluster;
        this.groupId = groupId;
        this.members = memberIds.stream().map(id -> new MemberKey(id, "")).toList();
        time.after(5_000 + time.pick(20_000), this::act);
        time.after(1_000 + time.pick(20_000), this::freeze);
    }

    /** The last freeze must end by itself for the group to come to rest. */
    private void freeze() {
        if (time.isCalm()) {
            return;
        }
        cluster.submit(
                time.chance(25)
                        ? new OperatorCommand.Thaw(groupId)
                        : new OperatorCommand.Freeze(groupId, 1 + time.pick(15_000), time.chance(50), ""));
        time.after(5_000 + time.pick(30_000), this::freeze);
    }

    private void act() {
        if (time.chance(50)) {
            cluster.submit(new GroupCommand.RemoveMembers(groupId, members, true));
            cluster.submit(new GroupCommand.Delete(groupId));
        }
        time.after(5_000 + time.pick(30_000), this::act);
    }
}
