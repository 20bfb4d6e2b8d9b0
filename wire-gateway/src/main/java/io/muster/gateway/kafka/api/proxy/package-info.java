/**
 * The APIs that the brokers answer: the gateway rewrites addresses and versions, and substitutes a response while a
 * broker is unresponsive.
 */
@NullMarked
package io.muster.gateway.kafka.api.proxy;

import org.jspecify.annotations.NullMarked;
