/**
 * Reads typed values from a YAML file, resolves their variables, and collects every fault with its line. ConfigSection
 * is the entry point.
 */
@NullMarked
package io.muster.server.config.yaml;

import org.jspecify.annotations.NullMarked;
