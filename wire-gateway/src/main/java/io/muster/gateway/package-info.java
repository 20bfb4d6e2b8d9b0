/**
 * The gateway as a whole: it joins the packages below, limits and logs its connections, and collects its warnings. A
 * reader starts at {@code Gateway}.
 */
@NullMarked
package io.muster.gateway;

import org.jspecify.annotations.NullMarked;
