/**
 * Decides for one group: commands in, records and responses out. Start with GroupEngine, which passes each command to
 * the rules in the packages below. All of the core is pure: no clock, randomness, logging or I/O.
 */
@NullMarked
package io.muster.core;

import org.jspecify.annotations.NullMarked;
