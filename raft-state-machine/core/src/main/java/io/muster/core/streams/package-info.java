/**
 * The rules of Streams groups (KIP-1071): joins, heartbeats, leaves and reconciliation. They build on the subpackages, which have the
 * group's state, its topologies and its target assignment.
 */
@NullMarked
package io.muster.core.streams;

import org.jspecify.annotations.NullMarked;
