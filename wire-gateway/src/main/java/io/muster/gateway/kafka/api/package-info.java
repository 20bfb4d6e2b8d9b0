/**
 * The registry of all Kafka APIs that Muster answers or rewrites. Each package below has one class per API, and lists
 * its own.
 */
@NullMarked
package io.muster.gateway.kafka.api;

import org.jspecify.annotations.NullMarked;
