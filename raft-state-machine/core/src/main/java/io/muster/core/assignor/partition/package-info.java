/**
 * Assigns partitions to the members of a consumer group. An assignor is one class, and a line in PartitionAssignors.
 */
@NullMarked
package io.muster.core.assignor.partition;

import org.jspecify.annotations.NullMarked;
