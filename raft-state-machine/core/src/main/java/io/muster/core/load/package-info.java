/** Places a group's partitions or tasks by the weights of a stored plan. It knows no group type (ADR 31). */
@NullMarked
package io.muster.core.load;

import org.jspecify.annotations.NullMarked;
