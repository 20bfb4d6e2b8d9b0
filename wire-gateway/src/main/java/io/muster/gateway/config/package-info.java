/** The validated settings of a gateway, and the timeouts that follow from them. */
@NullMarked
package io.muster.gateway.config;

import org.jspecify.annotations.NullMarked;
