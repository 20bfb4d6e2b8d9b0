/** Immutable values of every group: its type and state, errors, timers and settings. Each subject has a package below. */
@NullMarked
package io.muster.core.value;

import org.jspecify.annotations.NullMarked;
