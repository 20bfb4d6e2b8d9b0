/** Assigns tasks to the members of a Streams group. An assignor is one class, and a line in TaskAssignors. */
@NullMarked
package io.muster.core.assignor.task;

import org.jspecify.annotations.NullMarked;
