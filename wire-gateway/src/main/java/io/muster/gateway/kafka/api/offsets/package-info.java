/** The APIs that commit, fetch and delete offsets, and the transaction requests that are ordered with them. */
@NullMarked
package io.muster.gateway.kafka.api.offsets;

import org.jspecify.annotations.NullMarked;
