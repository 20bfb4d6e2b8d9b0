/**
 * How the processes of a cluster prove who they are: a certificate with a role, or a shared secret (ADR 12).
 *
 * <p>May depend on the JDK only, and may log.
 */
@NullMarked
package io.muster.security;

import org.jspecify.annotations.NullMarked;
