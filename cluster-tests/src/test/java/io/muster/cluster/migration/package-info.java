/** Real clients whose live groups change from the classic protocol to the consumer protocol and back. */
@NullMarked
package io.muster.cluster.migration;

import org.jspecify.annotations.NullMarked;
