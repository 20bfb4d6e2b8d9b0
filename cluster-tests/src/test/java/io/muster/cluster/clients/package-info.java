/** Ordinary Kafka clients and tools behind Muster's gateways, while nothing fails. */
@NullMarked
package io.muster.cluster.clients;

import org.jspecify.annotations.NullMarked;
