/**
 * The way from a proposal through the log into the store. {@code EntryApplier} and {@code StoredGroups} do not use
 * Ratis, so the simulation runs them unchanged.
 */
@NullMarked
package io.muster.raft.apply;

import org.jspecify.annotations.NullMarked;
