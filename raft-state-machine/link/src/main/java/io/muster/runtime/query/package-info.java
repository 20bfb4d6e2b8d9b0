/** What can be read of a shard without a decision: lists of groups, counts and health. */
@NullMarked
package io.muster.runtime.query;

import org.jspecify.annotations.NullMarked;
