/** What a shard replicates, and the leader's interfaces to the Raft log and to the applied groups. */
@NullMarked
package io.muster.runtime.log;

import org.jspecify.annotations.NullMarked;
