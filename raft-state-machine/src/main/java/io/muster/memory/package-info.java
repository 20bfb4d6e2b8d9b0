/** How a node divides its memory. Depends only on the core's limits and the units of {@code disk}. */
@NullMarked
package io.muster.memory;

import org.jspecify.annotations.NullMarked;
