/** The rules of consumer groups (KIP-848), including their members of the classic protocol. */
@NullMarked
package io.muster.core.consumer;

import org.jspecify.annotations.NullMarked;
