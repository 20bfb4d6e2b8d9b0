/** The backup file: written and read as a stream, and checked. Depends on {@code storage}, {@code codec} and the core's feature level. */
@NullMarked
package io.muster.backup;

import org.jspecify.annotations.NullMarked;
