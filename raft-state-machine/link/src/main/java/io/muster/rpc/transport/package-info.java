/**
 * What both ends of a gRPC connection use: threads, headers and the queue that batches frames.
 */
@NullMarked
package io.muster.rpc.transport;

import org.jspecify.annotations.NullMarked;
