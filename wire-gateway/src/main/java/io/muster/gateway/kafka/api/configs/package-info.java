/** The config APIs: Muster keeps the configs of its own group types, and the brokers keep all others. */
@NullMarked
package io.muster.gateway.kafka.api.configs;

import org.jspecify.annotations.NullMarked;
