package io.muster.gateway.kafka.permissions;

import io.muster.core.value.claim.MusterMembers;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.protocol.Errors;

/** Who uses a group on the brokers, according to their response to DescribeGroups. */
public enum BrokerGroupUse {
    /** The group is absent, or there is an error. Before version 6, a group that is not classic looks absent too. */
    NOT_SHOWN,
    EMPTY,
    /** A claim or a placeholder is among the members. */
    MUSTER,
    /** It has other members, or is not a classic group. */
    CLIENTS;

    public static BrokerGroupUse of(DescribedGroup group) {
        String message = group.errorMessage();
        if (message != null && message.endsWith("is not a classic group.")) {
            return CLIENTS;
        }
        if (group.errorCode() != Errors.NONE.code() || group.groupState().equals(GroupState.DEAD.toString())) {
            return NOT_SHOWN;
        }
        if (group.members().stream().anyMatch(member -> MusterMembers.isOurs(member.groupInstanceId()))) {
            return MUSTER;
        }
        return group.members().isEmpty() ? EMPTY : CLIENTS;
    }
}
