/** Translates the values that both the log's records and the link's frames contain. */
@NullMarked
package io.muster.codec.value;

import org.jspecify.annotations.NullMarked;
