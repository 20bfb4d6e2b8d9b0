/** Sets the committed offsets of a group that runs (ADR 23). */
@NullMarked
package io.muster.core.seek;

import org.jspecify.annotations.NullMarked;
