/**
 * The language of the domain: commands, groups, records, responses, and the engine that decides and evolves.
 *
 * <p>Pure values and functions: no clock, no randomness, no logging, no I/O. May depend only on JDK values and RE2/J.
 */
@NullMarked
package io.muster.core;

import org.jspecify.annotations.NullMarked;
