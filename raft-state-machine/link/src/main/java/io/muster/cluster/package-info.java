/** Who the nodes are: the cluster's identity, its directory of nodes, and the shard of a group. */
@NullMarked
package io.muster.cluster;

import org.jspecify.annotations.NullMarked;
