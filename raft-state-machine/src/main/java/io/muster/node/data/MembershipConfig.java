package io.muster.node.data;

import io.muster.cluster.ClusterIdentity;
import io.muster.raft.config.RaftMember;
import java.nio.file.Path;
import java.util.List;

/**
 * The settings that must match what a node's data directory was created with.
 *
 * @param dataDirectory an existing directory
 * @param cluster the configured identity, without an incarnation
 * @param members all nodes of the cluster, including this one
 */
public record MembershipConfig(String nodeId, Path dataDirectory, ClusterIdentity cluster, List<RaftMember> members) {
    public MembershipConfig {
        members = List.copyOf(members);
    }
}
