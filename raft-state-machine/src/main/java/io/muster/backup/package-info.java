/** The backup file: written and read as a stream, and checked. */
@NullMarked
package io.muster.backup;

import org.jspecify.annotations.NullMarked;
