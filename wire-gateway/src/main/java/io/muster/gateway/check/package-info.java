/**
 * Tries on a cluster what the claim relies on (ADR 3), for {@code muster check-broker} and for the tests against each
 * Kafka version.
 */
@NullMarked
package io.muster.gateway.check;

import org.jspecify.annotations.NullMarked;
