/** Holds this build to what each release offered to scripts and configuration files. */
@NullMarked
package io.muster.cluster.compatibility;

import org.jspecify.annotations.NullMarked;
