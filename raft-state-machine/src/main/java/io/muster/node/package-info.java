/** A running node: its shards with their leaders, threads, clock and ids. */
@NullMarked
package io.muster.node;

import org.jspecify.annotations.NullMarked;
