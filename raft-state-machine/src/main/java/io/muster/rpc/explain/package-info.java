/**
 * Puts a group's state, history, lag and refusals into words for operators. Pure functions from snapshots to the admin API's messages; may
 * depend on the core, the runtime's values and the wire codecs.
 */
@NullMarked
package io.muster.rpc.explain;

import org.jspecify.annotations.NullMarked;
