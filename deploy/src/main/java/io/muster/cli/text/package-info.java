/**
 * Keeps what clients have chosen, such as ids, from acting on a terminal or forging a line of output.
 *
 * <p>May depend on the JDK alone.
 */
@NullMarked
package io.muster.cli.text;

import org.jspecify.annotations.NullMarked;
