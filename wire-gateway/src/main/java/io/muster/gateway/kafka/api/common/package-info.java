/**
 * What several families of APIs share: who owns a group, asking the coordinator or the broker about it, and finding
 * errors in responses.
 */
@NullMarked
package io.muster.gateway.kafka.api.common;

import org.jspecify.annotations.NullMarked;
