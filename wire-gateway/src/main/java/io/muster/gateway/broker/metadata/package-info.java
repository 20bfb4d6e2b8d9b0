/**
 * What Muster reads from the brokers under its own principal: the brokers themselves, topics, groups and offsets. It
 * also creates internal topics.
 */
@NullMarked
package io.muster.gateway.broker.metadata;

import org.jspecify.annotations.NullMarked;
