/** Reads and checks the layout of the brokers with which records bypass the gateways (ADR 32). */
@NullMarked
package io.muster.gateway.direct;

import org.jspecify.annotations.NullMarked;
