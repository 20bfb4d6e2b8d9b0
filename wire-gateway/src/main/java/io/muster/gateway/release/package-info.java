/**
 * Removes a cluster's claims at the brokers with Kafka's admin client, for {@code muster groups release} when no node is
 * left (ADR 3).
 */
@NullMarked
package io.muster.gateway.release;

import org.jspecify.annotations.NullMarked;
