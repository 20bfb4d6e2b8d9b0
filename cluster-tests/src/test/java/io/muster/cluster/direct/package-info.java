/** Records that bypass the gateways: real clients on the brokers' direct listener. */
@NullMarked
package io.muster.cluster.direct;

import org.jspecify.annotations.NullMarked;
