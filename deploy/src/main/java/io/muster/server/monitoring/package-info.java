/**
 * What operators see of a running process: metrics and probes over HTTP, and the log's formats (docs/monitoring.md).
 */
@NullMarked
package io.muster.server.monitoring;

import org.jspecify.annotations.NullMarked;
