/** The Java clients that the cluster tests share: their settings, a poll loop and a steady producer. Uses no other package of the tests. */
@NullMarked
package io.muster.cluster.kit;

import org.jspecify.annotations.NullMarked;
