/** Streams topologies, their versions, and what a verdict on a change must know of the topics (ADR 22). */
@NullMarked
package io.muster.core.value.topology;

import org.jspecify.annotations.NullMarked;
