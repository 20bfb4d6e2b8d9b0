/** A node's data directory: its format, the cluster that it belongs to, and restore and recovery into it. */
@NullMarked
package io.muster.node.data;

import org.jspecify.annotations.NullMarked;
