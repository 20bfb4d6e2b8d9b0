/** A node's disk and memory: watermarks of free space, the sizes of shards, and the shares of the heap. */
@NullMarked
package io.muster.capacity;

import org.jspecify.annotations.NullMarked;
