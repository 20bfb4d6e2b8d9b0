/**
 * Samples the lag and the findings of the groups that this node leads, in the background and outside the Raft log (ADR 24). It reads
 * shards and brokers through their ports, and takes its findings from {@code admin.explain}.
 */
@NullMarked
package io.muster.admin.health;

import org.jspecify.annotations.NullMarked;
