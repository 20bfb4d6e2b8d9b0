/** Validates a Streams topology, fits it to the topics that exist (KIP-1071, "topology configuration"), and compares its versions. */
@NullMarked
package io.muster.core.topology;

import org.jspecify.annotations.NullMarked;
