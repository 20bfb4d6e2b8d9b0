/** Bounds the heap that a shard's groups and queued commands take, and refuses what has no room (ADR 18). */
@NullMarked
package io.muster.runtime.budget;

import org.jspecify.annotations.NullMarked;
