/**
 * What the commands share: their options, the connection to a node with its retries, and the formats of their output.
 */
@NullMarked
package io.muster.cli.client;

import org.jspecify.annotations.NullMarked;
