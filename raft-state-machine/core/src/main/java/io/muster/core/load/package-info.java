/** Assignment by load: measures a group from samples of its offsets, plans moves, and places units by weight. No class knows a group type (ADR 31). */
@NullMarked
package io.muster.core.load;

import org.jspecify.annotations.NullMarked;
