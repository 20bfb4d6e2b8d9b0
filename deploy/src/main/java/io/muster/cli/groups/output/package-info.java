/** Groups as text and as JSON. */
@NullMarked
package io.muster.cli.groups.output;

import org.jspecify.annotations.NullMarked;
