/**
 * Recognises data of format 1 and migrates it to format 2 (ADR 21).
 *
 * <p>Only {@code DataFormat} depends on it.
 */
@NullMarked
package io.muster.formatone;

import org.jspecify.annotations.NullMarked;
