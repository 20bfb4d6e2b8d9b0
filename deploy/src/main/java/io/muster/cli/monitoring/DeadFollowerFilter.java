package io.muster.cli.monitoring;

import io.muster.server.monitoring.FollowerWarningFilter;

/** The name by which a copy of an earlier release's {@code logback.xml} refers to the filter. */
public final class DeadFollowerFilter extends FollowerWarningFilter {}
