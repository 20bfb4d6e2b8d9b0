/** The limits on what a client may send, and the measuring of text and patterns against them (ADR 17). */
@NullMarked
package io.muster.core.limit;

import org.jspecify.annotations.NullMarked;
