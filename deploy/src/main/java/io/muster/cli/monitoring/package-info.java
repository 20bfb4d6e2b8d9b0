/**
 * What operators see of a running process: metrics and probes over HTTP, and the log as JSON (docs/monitoring.md).
 *
 * <p>May depend on Micrometer, Logback, Jackson, the JDK's HTTP server, and the parts that it observes.
 */
@NullMarked
package io.muster.cli.monitoring;

import org.jspecify.annotations.NullMarked;
