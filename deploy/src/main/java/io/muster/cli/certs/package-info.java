/**
 * {@code muster certs}: a private certificate authority for one cluster.
 *
 * <p>May depend on {@code io.muster.security}, {@code io.muster.cli.config} and Bouncy Castle.
 */
@NullMarked
package io.muster.cli.certs;

import org.jspecify.annotations.NullMarked;
