/** The room on a node's disk: watermarks, states and sizes. Depends on nothing else of Muster. */
@NullMarked
package io.muster.disk;

import org.jspecify.annotations.NullMarked;
