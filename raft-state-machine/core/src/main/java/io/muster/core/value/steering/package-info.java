/** What an operator asks of a group: a freeze, a pause, a drain, a seek or a forecast. */
@NullMarked
package io.muster.core.value.steering;

import org.jspecify.annotations.NullMarked;
