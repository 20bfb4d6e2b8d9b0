/** A simulated gateway: the product's APIs and routing on simulated sockets. */
package io.muster.cluster.simulation.gateway;
