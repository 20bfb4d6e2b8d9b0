/**
 * Splits bytes into Kafka frames, sends responses in request order, and bounds the memory of both across all
 * connections.
 */
@NullMarked
package io.muster.gateway.frame;

import org.jspecify.annotations.NullMarked;
