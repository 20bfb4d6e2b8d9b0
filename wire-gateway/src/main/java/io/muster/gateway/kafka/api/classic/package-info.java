/**
 * The APIs of the classic group protocol: answered for Muster's groups, observed and forwarded for the brokers' groups.
 */
@NullMarked
package io.muster.gateway.kafka.api.classic;

import org.jspecify.annotations.NullMarked;
