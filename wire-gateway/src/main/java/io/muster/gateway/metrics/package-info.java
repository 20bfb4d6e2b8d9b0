/**
 * How meters are declared, for the gateway and for the process around it (ADR 16).
 *
 * <p>May depend on Micrometer only.
 */
@NullMarked
package io.muster.gateway.metrics;

import org.jspecify.annotations.NullMarked;
