/**
 * The web console: static files, and a read-only bridge from the browser to this node's admin service (ADR 16). The
 * page itself is in this package's resources.
 */
@NullMarked
package io.muster.server.console;

import org.jspecify.annotations.NullMarked;
