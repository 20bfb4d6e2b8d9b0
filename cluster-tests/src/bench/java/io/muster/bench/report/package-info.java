/** Medians, ratios and the hardware as Markdown. Depends on no other package of the benchmark. */
@NullMarked
package io.muster.bench.report;

import org.jspecify.annotations.NullMarked;
