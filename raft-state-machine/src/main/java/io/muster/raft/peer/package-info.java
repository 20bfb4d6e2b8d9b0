/**
 * The Raft port: its transport, its authentication, and the calls that Muster's nodes make to each other beside those
 * of Ratis.
 */
@NullMarked
package io.muster.raft.peer;

import org.jspecify.annotations.NullMarked;
