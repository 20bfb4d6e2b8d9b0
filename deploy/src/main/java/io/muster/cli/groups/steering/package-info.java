/** The commands that pause, drain, seek and skip. */
@NullMarked
package io.muster.cli.groups.steering;

import org.jspecify.annotations.NullMarked;
