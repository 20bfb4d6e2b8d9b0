package io.muster.gateway.kafka.permissions;

import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;

/**
 * What the client may do with a group.
 *
 * @param error GROUP_AUTHORIZATION_FAILED if it may not describe it, NOT_COORDINATOR and the like if the broker did not say what else
 *     it may do
 * @param operations one bit per operation; {@link #UNKNOWN} if there is an error
 * @param use what the same response shows of the group
 */
public record GroupAccess(Errors error, int operations, BrokerGroupUse use) {
    /** Kafka's value for operations that were not requested. */
    public static final int UNKNOWN = Integer.MIN_VALUE;

    public boolean mayDescribe() {
        return error != Errors.GROUP_AUTHORIZATION_FAILED;
    }

    /** Whether the broker failed before it decided, for example in its authorizer. */
    public boolean isUndecided() {
        return Permissions.isUndecided(error);
    }

    public boolean may(AclOperation operation) {
        return Permissions.has(operations, operation);
    }
}
