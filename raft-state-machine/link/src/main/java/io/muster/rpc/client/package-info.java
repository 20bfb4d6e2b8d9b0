/**
 * Calls to the gRPC services of other nodes, and the caller's proof of the cluster's secret.
 */
@NullMarked
package io.muster.rpc.client;

import org.jspecify.annotations.NullMarked;
