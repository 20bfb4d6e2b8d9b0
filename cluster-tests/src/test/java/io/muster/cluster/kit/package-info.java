/** What the cluster tests share: the settings of Java clients, a poll loop, a steady producer, and the applications and ledgers built on them. */
package io.muster.cluster.kit;
