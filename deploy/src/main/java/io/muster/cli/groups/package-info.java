/** The commands about groups and their members. */
@NullMarked
package io.muster.cli.groups;

import org.jspecify.annotations.NullMarked;
