/**
 * Reads and writes Kafka's messages: frames, versions, error responses, and the cost of decoding what a client sends.
 */
@NullMarked
package io.muster.gateway.kafka.message;

import org.jspecify.annotations.NullMarked;
