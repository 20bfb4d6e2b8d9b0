/**
 * The {@code muster} command. Main lists the commands; this package and those below it only parse options and print
 * results.
 */
@NullMarked
package io.muster.cli;

import org.jspecify.annotations.NullMarked;
