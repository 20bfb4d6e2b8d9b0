/** Aborts the open transactions of removed members, with Muster's own principal (ADR 29). */
@NullMarked
package io.muster.gateway.broker.producer;

import org.jspecify.annotations.NullMarked;
