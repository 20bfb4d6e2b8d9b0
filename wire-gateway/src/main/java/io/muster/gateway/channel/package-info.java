/**
 * Netty pieces that the clients' and the brokers' side share: sockets, event loops and their clocks, pausing reads, and
 * the reasons for closing.
 */
@NullMarked
package io.muster.gateway.channel;

import org.jspecify.annotations.NullMarked;
