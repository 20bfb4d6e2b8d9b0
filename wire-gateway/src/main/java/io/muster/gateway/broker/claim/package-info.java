/** Performs the leaders' operations at the brokers, most of which concern the claim, with Muster's own principal. */
@NullMarked
package io.muster.gateway.broker.claim;

import org.jspecify.annotations.NullMarked;
