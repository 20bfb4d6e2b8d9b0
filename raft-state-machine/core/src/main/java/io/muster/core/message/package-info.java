/** The sealed families that enter and leave the core: commands, responses, records, effects and broker operations. */
@NullMarked
package io.muster.core.message;

import org.jspecify.annotations.NullMarked;
