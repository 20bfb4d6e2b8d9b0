/** The configuration of a node: ConfigFile reads every key once, checks it, and passes it on as values. */
@NullMarked
package io.muster.server.config;

import org.jspecify.annotations.NullMarked;
