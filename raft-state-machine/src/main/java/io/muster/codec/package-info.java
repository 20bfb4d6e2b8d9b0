/**
 * Translates records to and from store keys and versioned protobuf values. A log entry carries the same bytes: the leader encodes
 * records once, and applying an entry copies them. Shared values have one protobuf form, which {@code io.muster.wire} also uses.
 */
@NullMarked
package io.muster.codec;

import org.jspecify.annotations.NullMarked;
