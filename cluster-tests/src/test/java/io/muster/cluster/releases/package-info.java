/** The data that earlier releases have written: how it is recorded, and that this build opens it. */
@NullMarked
package io.muster.cluster.releases;

import org.jspecify.annotations.NullMarked;
