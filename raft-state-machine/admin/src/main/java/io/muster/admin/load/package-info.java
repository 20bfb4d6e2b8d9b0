/** Measures a group's load from samples of its offsets, plans moves, and finds how many members it needs (ADR 31). */
@NullMarked
package io.muster.admin.load;

import org.jspecify.annotations.NullMarked;
