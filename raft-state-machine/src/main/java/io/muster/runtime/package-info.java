/**
 * Runs the core: one decision thread per shard, one mailbox per group, and the ports to the log, the store and the gateways.
 *
 * <p>May depend on {@code io.muster.core} and on nothing else of Muster.
 */
@NullMarked
package io.muster.runtime;

import org.jspecify.annotations.NullMarked;
