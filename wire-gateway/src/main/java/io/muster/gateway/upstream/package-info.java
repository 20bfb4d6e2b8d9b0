/**
 * What is known of the brokers, and the questions that an API may ask them. {@code gateway.broker} provides both and
 * {@code gateway.kafka} uses them, so neither needs the other.
 */
@NullMarked
package io.muster.gateway.upstream;

import org.jspecify.annotations.NullMarked;
