/** Who leads a shard: fast fail-over, the order of successors, and transfers of the leadership (ADR 14). */
@NullMarked
package io.muster.raft.election;

import org.jspecify.annotations.NullMarked;
