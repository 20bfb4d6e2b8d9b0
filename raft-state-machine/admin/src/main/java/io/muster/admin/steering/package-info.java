/** The admin calls that pause, drain and seek, and the start offsets that keep them from losing records. */
@NullMarked
package io.muster.admin.steering;

import org.jspecify.annotations.NullMarked;
