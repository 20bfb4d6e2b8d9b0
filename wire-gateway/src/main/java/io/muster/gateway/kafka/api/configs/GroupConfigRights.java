package io.muster.gateway.kafka.api.configs;

import io.muster.gateway.kafka.api.common.BrokerRelease;
import io.muster.gateway.kafka.offsets.ClientUpstream;
import org.apache.kafka.common.protocol.Errors;

/**
 * Who authorizes access to group configs. A broker that has them does, and only its success allows anything. An older one fails
 * every such request, so there the client needs the permission on the cluster.
 */
final class GroupConfigRights {
    private GroupConfigRights() {}

    /** Whether the broker's error for a group resource is the client's answer, whatever the client may do on the cluster. */
    static boolean isFinal(short errorCode, ClientUpstream upstream) {
        return errorCode == Errors.GROUP_AUTHORIZATION_FAILED.code()
                || errorCode == Errors.CLUSTER_AUTHORIZATION_FAILED.code()
                || BrokerRelease.isKafka4OrLater(upstream);
    }
}
