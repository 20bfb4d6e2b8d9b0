/** Performs the claim's operations at the brokers, with Muster's own principal. */
@NullMarked
package io.muster.gateway.broker.claim;

import org.jspecify.annotations.NullMarked;
