/** Class names of earlier releases that users' logging configurations may hold. */
@NullMarked
package io.muster.cli.monitoring;

import org.jspecify.annotations.NullMarked;
