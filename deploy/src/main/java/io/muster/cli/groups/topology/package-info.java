/** The commands about the topologies of Streams groups. */
@NullMarked
package io.muster.cli.groups.topology;

import org.jspecify.annotations.NullMarked;
