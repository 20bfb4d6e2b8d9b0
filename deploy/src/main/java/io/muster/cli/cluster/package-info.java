/** The commands about nodes and brokers: cluster, nodes, doctor, backup, restore, check-config and check-broker. */
@NullMarked
package io.muster.cli.cluster;

import org.jspecify.annotations.NullMarked;
