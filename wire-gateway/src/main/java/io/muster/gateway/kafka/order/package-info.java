/**
 * Orders the requests of one connection. A broker handles them strictly in sequence. Here a request waits for earlier
 * ones only if a client could see the difference, so groups do not wait for each other and heartbeats do not wait for
 * upstream. See ADR 8.
 */
@NullMarked
package io.muster.gateway.kafka.order;

import org.jspecify.annotations.NullMarked;
