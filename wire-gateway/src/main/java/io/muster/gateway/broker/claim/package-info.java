/** Runs the leaders' operations at the brokers with Muster's own principal, and performs those of the claim and of migrations. */
@NullMarked
package io.muster.gateway.broker.claim;

import org.jspecify.annotations.NullMarked;
