/** Finds out what a gateway reaches, and decides when it leaves its clients to other gateways (ADR 27). */
@NullMarked
package io.muster.gateway.serving;

import org.jspecify.annotations.NullMarked;
