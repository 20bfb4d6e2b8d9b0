/** Loads assignors that implement Kafka's interfaces, runs them with a time limit, and validates their results (ADR 25). */
@NullMarked
package io.muster.server.assignor;

import org.jspecify.annotations.NullMarked;
