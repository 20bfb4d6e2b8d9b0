/**
 * Tries on a cluster what the claim relies on (ADR 3), for {@code muster check-broker} and for the tests against each Kafka release.
 *
 * <p>May depend on {@code io.muster.core}, the gateway's {@code coordinator}, {@code kafka} and {@code upstream} packages, and Kafka's client classes.
 */
@NullMarked
package io.muster.gateway.check;

import org.jspecify.annotations.NullMarked;
