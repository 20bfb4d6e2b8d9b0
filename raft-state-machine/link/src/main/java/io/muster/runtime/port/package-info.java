/** What a shard's leader needs from outside: time, threads, ids and the gateways. The simulation replaces all of it. */
@NullMarked
package io.muster.runtime.port;

import org.jspecify.annotations.NullMarked;
