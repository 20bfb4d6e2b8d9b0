package io.muster.raft.config;

import io.muster.cluster.NodeDirectory;
import java.util.List;

/**
 * One node of the Raft cluster.
 *
 * @param id unique in the cluster, at most 64 characters
 * @param address host and port of its Raft server
 * @param rpcAddress host and port where it serves gateways and operators; empty if it does not
 */
public record RaftMember(String id, String address, String rpcAddress) {

    /** The directory of a cluster with these founders. */
    public static NodeDirectory directoryOf(List<RaftMember> founders) {
        return NodeDirectory.configured(founders.stream()
                .map(each ->
                        new NodeDirectory.Node(each.id, 0, each.address, each.rpcAddress, NodeDirectory.State.VOTING))
                .toList());
    }
}
