/**
 * Checks client permissions with the brokers' own authorizer, on the client's own connection. Nothing here knows about principals.
 */
@NullMarked
package io.muster.gateway.kafka.permissions;

import org.jspecify.annotations.NullMarked;
