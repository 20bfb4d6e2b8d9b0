/** Real clients while nodes, gateways, brokers or the clients themselves fail. */
package io.muster.cluster.faults;
