/**
 * The gRPC servers of a node: the coordinator stream for gateways, the admin service for people and greetings between nodes.
 * Every caller must present the cluster's credentials ({@code io.muster.security}).
 *
 * <p>May depend on its subpackages, {@code io.muster.core}, {@code io.muster.session}, {@code io.muster.wire}, the ports of
 * {@code io.muster.runtime} and gRPC.
 */
@NullMarked
package io.muster.rpc;

import org.jspecify.annotations.NullMarked;
