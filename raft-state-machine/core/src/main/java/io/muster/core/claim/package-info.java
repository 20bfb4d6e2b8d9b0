/**
 * The claim: how Muster becomes a group's only member at the brokers, fences late commits and gives the group up, and
 * what it admits meanwhile (ADR 3).
 */
@NullMarked
package io.muster.core.claim;

import org.jspecify.annotations.NullMarked;
