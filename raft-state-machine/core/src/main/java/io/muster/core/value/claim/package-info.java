/** The claim that Muster holds on a group at the brokers (ADR 3). */
@NullMarked
package io.muster.core.value.claim;

import org.jspecify.annotations.NullMarked;
