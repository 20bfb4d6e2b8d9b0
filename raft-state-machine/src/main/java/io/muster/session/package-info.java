/**
 * A node's sessions with gateways, whatever carries them: commands, leaderships, owned groups, claim operations and topic leases.
 *
 * <p>May depend on {@code io.muster.core} and the ports of {@code io.muster.runtime}; not on gRPC or protobuf.
 */
@NullMarked
package io.muster.session;

import org.jspecify.annotations.NullMarked;
