/**
 * The gateway's Kafka protocol layer: requests, routes, errors and the addresses of virtual brokers. The handlers of individual APIs
 * are in {@code api}.
 *
 * <p>May depend on {@code io.muster.core}, on {@code offsets}, {@code order} and {@code permissions}, and on Kafka's message classes;
 * knows no sockets, and nothing of {@code api}.
 */
@NullMarked
package io.muster.gateway.kafka;

import org.jspecify.annotations.NullMarked;
