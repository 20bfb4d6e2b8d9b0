/** Immutable collections that stay small and fast for large groups, whatever keys a client chooses. */
@NullMarked
package io.muster.core.collection;

import org.jspecify.annotations.NullMarked;
