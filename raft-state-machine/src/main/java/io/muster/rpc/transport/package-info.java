/**
 * What both ends of a gRPC connection use: threads, headers and the queue that batches frames.
 *
 * <p>May depend on {@code io.muster.security}, gRPC and its Netty transport.
 */
@NullMarked
package io.muster.rpc.transport;

import org.jspecify.annotations.NullMarked;
