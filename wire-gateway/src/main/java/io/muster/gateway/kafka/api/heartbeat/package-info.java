/**
 * The heartbeats of consumer groups (KIP-848) and Streams groups (KIP-1071), and the work that their responses ask for.
 */
@NullMarked
package io.muster.gateway.kafka.api.heartbeat;

import org.jspecify.annotations.NullMarked;
