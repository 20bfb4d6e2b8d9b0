package io.muster.cluster.kit;

import io.muster.cluster.nodes.MusterNode;
import io.muster.rpc.proto.AdminWire.GroupDetails;
import io.muster.rpc.proto.AdminWire.GroupRequest;
import java.util.Set;
import java.util.stream.Collectors;

/** What must stay as it is when nodes fail: who is in the group, and its epoch. */
public record GroupView(String state, int epoch, Set<String> memberIds) {
    /** The group as the node describes it. */
    public static GroupView of(MusterNode asked, String group) {
        GroupDetails details = asked.admin()
                .describeGroup(GroupRequest.newBuilder().setGroupId(group).build());
        return new GroupView(
                details.getState(),
                details.getGroupEpoch(),
                details.getMembersList().stream()
                        .map(GroupDetails.Member::getMemberId)
                        .collect(Collectors.toSet()));
    }
}
