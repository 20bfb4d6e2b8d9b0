/** A simulated node: the product's shard on a model of Raft and its disk. */
package io.muster.cluster.simulation.node;
