/** Runs Apache Kafka, three Muster nodes and a word-count application on one machine. */
@NullMarked
package io.muster.quickstart;

import org.jspecify.annotations.NullMarked;
