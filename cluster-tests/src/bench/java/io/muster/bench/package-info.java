/** The command that measures Muster beside Kafka, and prints the tables for docs/performance.md. */
@NullMarked
package io.muster.bench;

import org.jspecify.annotations.NullMarked;
