/** A node's gRPC port: the server, who may call what, the gateways' streams and the greeting of other nodes. */
@NullMarked
package io.muster.rpc;

import org.jspecify.annotations.NullMarked;
