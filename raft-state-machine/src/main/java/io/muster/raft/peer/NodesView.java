package io.muster.raft.peer;

import io.muster.cluster.NodeDirectory;
import java.util.Map;

/**
 * What one member knows of the cluster's nodes.
 *
 * @param settledVersions for shards that it leads: the version of the directory whose voters the shard has committed
 */
public record NodesView(NodeDirectory directory, Map<Integer, Long> settledVersions) {}
