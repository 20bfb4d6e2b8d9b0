/**
 * Explains a group's state, history, lag and refusals to operators. Pure functions from snapshots to the admin API's
 * messages.
 */
@NullMarked
package io.muster.admin.explain;

import org.jspecify.annotations.NullMarked;
