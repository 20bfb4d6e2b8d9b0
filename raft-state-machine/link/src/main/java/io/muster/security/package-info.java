/**
 * How the processes of a cluster prove who they are: a certificate with a role, or a shared secret (ADR 12).
 *
 * <p>May depend on the JDK and {@code support} only.
 */
@NullMarked
package io.muster.security;

import org.jspecify.annotations.NullMarked;
