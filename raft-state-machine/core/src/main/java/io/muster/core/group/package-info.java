/**
 * What the group types share: the skeleton of their logic, the member index, validation, timers, removal, freezes and
 * the adoption of a target assignment.
 */
@NullMarked
package io.muster.core.group;

import org.jspecify.annotations.NullMarked;
