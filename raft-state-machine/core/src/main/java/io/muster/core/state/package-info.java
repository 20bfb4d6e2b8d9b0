/** A group, what its leader remembers of it, and a decision in the making. */
@NullMarked
package io.muster.core.state;

import org.jspecify.annotations.NullMarked;
