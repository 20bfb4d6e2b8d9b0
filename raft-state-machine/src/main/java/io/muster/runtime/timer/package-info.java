/** The timers of a shard's groups, and the detectors of a paused process and of a stuck thread. */
@NullMarked
package io.muster.runtime.timer;

import org.jspecify.annotations.NullMarked;
