/** A private certificate authority for one cluster, for {@code muster certs} and the quickstart. */
@NullMarked
package io.muster.certs;

import org.jspecify.annotations.NullMarked;
