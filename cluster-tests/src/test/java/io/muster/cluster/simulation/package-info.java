/** A shard's nodes and two gateways in virtual time, driven by a seed: what no pause, broken network or leader change may break. */
@NullMarked
package io.muster.cluster.simulation;

import org.jspecify.annotations.NullMarked;
