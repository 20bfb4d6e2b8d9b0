/** The version of this build. Depends on the JDK only. */
@NullMarked
package io.muster.version;

import org.jspecify.annotations.NullMarked;
