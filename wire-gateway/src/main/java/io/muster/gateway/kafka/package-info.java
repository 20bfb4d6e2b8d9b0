/**
 * What an API is written against: {@code Api}, its {@code Route} and the client's session.
 * Knows no sockets.
 */
@NullMarked
package io.muster.gateway.kafka;

import org.jspecify.annotations.NullMarked;
