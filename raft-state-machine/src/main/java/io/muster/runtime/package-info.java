/**
 * Runs the core on a shard's leader: {@code ShardLeader} takes commands, and one {@code Leadership} per term decides,
 * proposes and answers. One thread per shard.
 */
@NullMarked
package io.muster.runtime;

import org.jspecify.annotations.NullMarked;
