/** What a group stores for assignment by load. */
@NullMarked
package io.muster.core.value.load;

import org.jspecify.annotations.NullMarked;
