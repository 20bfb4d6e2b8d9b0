/** One class per table. A scenario puts a load on the servers, and says which figures come of it. */
@NullMarked
package io.muster.bench.scenario;

import org.jspecify.annotations.NullMarked;
