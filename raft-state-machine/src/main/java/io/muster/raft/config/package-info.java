/** How a node's Raft server is configured, and the Ratis properties that follow from that. */
@NullMarked
package io.muster.raft.config;

import org.jspecify.annotations.NullMarked;
