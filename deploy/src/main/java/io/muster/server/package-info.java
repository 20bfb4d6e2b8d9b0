/**
 * The process: MusterServer puts a node together from its parts, starts it and stops it. It knows no command line, so
 * tests can run several in one JVM.
 */
@NullMarked
package io.muster.server;

import org.jspecify.annotations.NullMarked;
