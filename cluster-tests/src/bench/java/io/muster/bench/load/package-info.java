/** The load generator: thousands of group members on plain sockets and one thread. It knows Kafka's protocol, and nothing of Muster. */
@NullMarked
package io.muster.bench.load;

import org.jspecify.annotations.NullMarked;
