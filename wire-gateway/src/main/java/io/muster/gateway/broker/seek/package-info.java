/** Reads and sets a group's offsets at the brokers, for seeks and start offsets, with Muster's own principal. */
@NullMarked
package io.muster.gateway.broker.seek;

import org.jspecify.annotations.NullMarked;
