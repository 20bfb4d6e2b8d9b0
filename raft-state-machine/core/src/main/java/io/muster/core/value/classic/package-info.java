/** Groups and members of the classic protocol, and their migration (ADR 15). */
@NullMarked
package io.muster.core.value.classic;

import org.jspecify.annotations.NullMarked;
