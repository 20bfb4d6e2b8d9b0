/** The simulation of the guard alone, against writers that are bolder than the product's leader. */
package io.muster.cluster.simulation.guard;
