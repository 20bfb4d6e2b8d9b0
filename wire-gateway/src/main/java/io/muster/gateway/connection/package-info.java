/**
 * One client connection: each request is answered by Muster or forwarded to the client's broker. Confined to the
 * connection's event loop; a reader starts at {@code ClientConnection}.
 */
@NullMarked
package io.muster.gateway.connection;

import org.jspecify.annotations.NullMarked;
