/** Simulated consumers, Streams instances and producers. */
package io.muster.cluster.simulation.clients;
