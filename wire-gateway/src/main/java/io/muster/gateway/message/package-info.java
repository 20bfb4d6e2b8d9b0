/**
 * Reads and writes Kafka's messages: frames, versions, error responses, and the cost of decoding what a client sends.
 * It also knows how the client libraries differ.
 */
@NullMarked
package io.muster.gateway.message;

import org.jspecify.annotations.NullMarked;
