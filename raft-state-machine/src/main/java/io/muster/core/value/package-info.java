/** Immutable values that the core computes with: topics, topologies, assignments, timers, errors and settings. */
@NullMarked
package io.muster.core.value;

import org.jspecify.annotations.NullMarked;
