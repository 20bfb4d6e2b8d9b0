/**
 * The gateway's sessions with the coordinator nodes: one multiplexed gRPC stream to each node of another process, direct calls of the
 * node of its own process; commands by shard to its leader, the set of owned groups.
 */
@NullMarked
package io.muster.gateway.coordinator;

import org.jspecify.annotations.NullMarked;
