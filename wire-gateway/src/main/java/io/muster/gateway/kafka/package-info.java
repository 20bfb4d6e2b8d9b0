/**
 * What an API is written against: {@code Api}, its {@code Route}, the client's session, and the brokers as clients see
 * them. Knows no sockets.
 */
@NullMarked
package io.muster.gateway.kafka;

import org.jspecify.annotations.NullMarked;
