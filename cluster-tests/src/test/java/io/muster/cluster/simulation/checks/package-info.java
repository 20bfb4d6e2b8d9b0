/** What must hold in every simulated life. */
package io.muster.cluster.simulation.checks;
