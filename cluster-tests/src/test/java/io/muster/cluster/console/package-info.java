/** The web console in a real headless Chromium, in front of real nodes and a real broker. */
@NullMarked
package io.muster.cluster.console;

import org.jspecify.annotations.NullMarked;
