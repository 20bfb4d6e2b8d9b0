/** The rules of Streams groups (KIP-1071): members, task offsets, topology updates and reconciliation. */
@NullMarked
package io.muster.core.streams;

import org.jspecify.annotations.NullMarked;
