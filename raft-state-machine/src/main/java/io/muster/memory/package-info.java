/** How a node divides its memory. Depends on the core's size limits only. */
@NullMarked
package io.muster.memory;

import org.jspecify.annotations.NullMarked;
