/** Assignors, and the tasks that they give to members. */
@NullMarked
package io.muster.core.value.assignment;

import org.jspecify.annotations.NullMarked;
