/**
 * A shard on disk: its Raft log, snapshots and store. Checks them before Ratis opens them, trims the log, and copies
 * the files of a stopped node.
 */
@NullMarked
package io.muster.raft.files;

import org.jspecify.annotations.NullMarked;
