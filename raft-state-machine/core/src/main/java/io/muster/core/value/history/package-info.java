/** A group's history: why its epoch changed. */
@NullMarked
package io.muster.core.value.history;

import org.jspecify.annotations.NullMarked;
