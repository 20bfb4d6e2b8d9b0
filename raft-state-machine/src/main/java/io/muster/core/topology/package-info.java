/** Validates a Streams topology and fits it to the topics that exist (KIP-1071, "topology configuration"). */
@NullMarked
package io.muster.core.topology;

import org.jspecify.annotations.NullMarked;
