/**
 * The listening sockets: which port each broker gets, and which broker a new connection gets. It knows nothing of other
 * gateways.
 */
@NullMarked
package io.muster.gateway.ports;

import org.jspecify.annotations.NullMarked;
