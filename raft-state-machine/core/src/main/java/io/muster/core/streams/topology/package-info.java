/**
 * The topologies of a Streams group: which one is in force, what the group waits for, and when one is forgotten. It depends on the
 * group's state, and never raises the group epoch.
 */
@NullMarked
package io.muster.core.streams.topology;

import org.jspecify.annotations.NullMarked;
