/**
 * Calls to the gRPC services of other nodes, and the caller's proof of the cluster's secret.
 *
 * <p>May depend on {@code io.muster.rpc.transport}, credentials, sessions, the mappers and gRPC; not on the servers.
 */
@NullMarked
package io.muster.rpc.client;

import org.jspecify.annotations.NullMarked;
