/** Checks a version of a Streams application before it is deployed, from the text of {@code Topology.describe()}. Does no I/O. */
@NullMarked
package io.muster.admin.check;

import org.jspecify.annotations.NullMarked;
