/**
 * The web console: static files, and a read-only bridge from the browser to this node's admin service (ADR 16). The
 * page itself is in this package's resources.
 *
 * <p>May depend on the admin service's client, the configuration, {@code io.muster.security} and the JDK's HTTP server.
 */
@NullMarked
package io.muster.cli.console;

import org.jspecify.annotations.NullMarked;
