/**
 * Live migration between a classic group on the brokers and a consumer group in Muster, in both directions (ADR 15).
 */
@NullMarked
package io.muster.core.migration;

import org.jspecify.annotations.NullMarked;
