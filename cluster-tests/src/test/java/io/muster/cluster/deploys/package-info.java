/** New versions of a real Kafka Streams application are deployed while it works. */
@NullMarked
package io.muster.cluster.deploys;

import org.jspecify.annotations.NullMarked;
