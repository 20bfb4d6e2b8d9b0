/** Steers groups of real clients while they work. */
@NullMarked
package io.muster.cluster.steering;

import org.jspecify.annotations.NullMarked;
