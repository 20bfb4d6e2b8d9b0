/** The command that measures Muster beside Kafka, and prints the tables of docs/performance.md. */
@NullMarked
package io.muster.bench;

import org.jspecify.annotations.NullMarked;
