/** Virtual time, clocks and pauses, and the network between the simulated machines. */
package io.muster.cluster.simulation.machine;
