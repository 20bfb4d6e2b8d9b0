/**
 * A model of one Kafka broker, as far as groups, offsets and transactions go. It takes Kafka's request classes and gives its response
 * classes. It knows nothing of Muster, and must pass the same contract as the real brokers.
 */
@NullMarked
package io.muster.cluster.simulation.broker;

import org.jspecify.annotations.NullMarked;
