/** The distribution on separate hosts, with TLS and clients at their defaults, under faults that outlast a session. */
@NullMarked
package io.muster.cluster.hosts;

import org.jspecify.annotations.NullMarked;
