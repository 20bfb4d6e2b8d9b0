/**
 * Announces a gateway to the others, and chooses the gateway that is advertised for each broker. It follows what
 * {@code gateway.serving} decides, and needs no sockets.
 */
@NullMarked
package io.muster.gateway.advertisement;

import org.jspecify.annotations.NullMarked;
