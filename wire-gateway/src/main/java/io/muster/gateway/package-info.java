/**
 * The gateway as a whole: its ports, the choice of a broker for each new connection, and what it advertises to other
 * gateways. A reader starts at {@code Gateway}.
 */
@NullMarked
package io.muster.gateway;

import org.jspecify.annotations.NullMarked;
