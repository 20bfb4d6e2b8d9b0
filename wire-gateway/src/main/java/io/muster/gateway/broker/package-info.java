/**
 * The Kafka client for Muster's own requests, under its own principal: connections, the known brokers and the search
 * for a group's coordinator.
 */
@NullMarked
package io.muster.gateway.broker;

import org.jspecify.annotations.NullMarked;
