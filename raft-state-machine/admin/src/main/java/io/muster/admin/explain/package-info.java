/** Puts the findings about a group together into an explanation and a verdict, and answers what-if questions. */
@NullMarked
package io.muster.admin.explain;

import org.jspecify.annotations.NullMarked;
