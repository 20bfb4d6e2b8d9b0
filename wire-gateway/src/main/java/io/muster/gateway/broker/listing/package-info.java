/** Lists and describes the groups that the brokers coordinate, and changes nothing there. */
@NullMarked
package io.muster.gateway.broker.listing;

import org.jspecify.annotations.NullMarked;
