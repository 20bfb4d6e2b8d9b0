/**
 * The target assignment of a Streams group: when a new one is due, the offsets that guide it, and its computation. It depends on the
 * group's state and topologies.
 */
@NullMarked
package io.muster.core.streams.assignment;

import org.jspecify.annotations.NullMarked;
