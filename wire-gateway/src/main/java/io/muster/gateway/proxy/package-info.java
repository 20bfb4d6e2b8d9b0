/**
 * A client's own connection to its broker. It carries the client's requests, and those that Muster sends with the
 * client's rights.
 */
@NullMarked
package io.muster.gateway.proxy;

import org.jspecify.annotations.NullMarked;
