/** The commands that show, configure, release and delete groups. */
@NullMarked
package io.muster.cli.groups;

import org.jspecify.annotations.NullMarked;
