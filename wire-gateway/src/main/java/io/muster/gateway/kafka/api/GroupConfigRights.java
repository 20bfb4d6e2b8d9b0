package io.muster.gateway.kafka.api;

import io.muster.gateway.kafka.offsets.ClientUpstream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Who authorizes access to group configs. A broker that has them does, and only its success allows anything. An older one fails
 * every such request, so there the client needs the permission on the cluster.
 */
final class GroupConfigRights {
    /** Kafka 4.0 brought both this version of DescribeGroups and group configs. No version of the config APIs shows them. */
    private static final short DESCRIBE_GROUPS_OF_KAFKA_4 = 6;

    private GroupConfigRights() {}

    /** Whether the broker's error for a group resource is the client's answer, whatever the client may do on the cluster. */
    static boolean isFinal(short errorCode, ClientUpstream upstream) {
        return errorCode == Errors.GROUP_AUTHORIZATION_FAILED.code()
                || errorCode == Errors.CLUSTER_AUTHORIZATION_FAILED.code()
                || upstream.maxVersion(ApiKeys.DESCRIBE_GROUPS) >= DESCRIBE_GROUPS_OF_KAFKA_4;
    }
}
