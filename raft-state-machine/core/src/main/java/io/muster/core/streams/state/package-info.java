/**
 * A Streams group as its records describe it: its members, and the tasks that they hold, held before or have parked. It depends on no
 * other package of the Streams rules.
 */
@NullMarked
package io.muster.core.streams.state;

import org.jspecify.annotations.NullMarked;
