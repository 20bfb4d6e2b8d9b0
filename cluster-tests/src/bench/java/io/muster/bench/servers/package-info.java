/** The processes that are measured. They are started by the harness of the cluster tests. */
@NullMarked
package io.muster.bench.servers;

import org.jspecify.annotations.NullMarked;
