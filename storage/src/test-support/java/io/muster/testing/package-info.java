/** What the tests of all modules share. It depends on the JDK and the test libraries only. */
@NullMarked
package io.muster.testing;

import org.jspecify.annotations.NullMarked;
