/**
 * Checks client permissions with the brokers' own authorizer, on the client's own connection. Nothing here knows about principals.
 *
 * <p>May depend on Kafka's message classes and the port {@link io.muster.gateway.kafka.offsets.ClientUpstream}.
 */
@NullMarked
package io.muster.gateway.kafka.permissions;

import org.jspecify.annotations.NullMarked;
