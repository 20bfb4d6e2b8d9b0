/** Who a member is, and the connections on which it speaks. */
@NullMarked
package io.muster.core.value.member;

import org.jspecify.annotations.NullMarked;
