/** The versions of a Streams group's topology: their numbers, the verdict on a change, roll-backs, and how they share tasks (ADR 22). */
@NullMarked
package io.muster.core.versions;

import org.jspecify.annotations.NullMarked;
