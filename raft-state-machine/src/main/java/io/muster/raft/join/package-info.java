/**
 * Membership: how a node gets a shard that it lacks or has lost, and how nodes are added and removed (ADR 7, ADR 13).
 */
@NullMarked
package io.muster.raft.join;

import org.jspecify.annotations.NullMarked;
