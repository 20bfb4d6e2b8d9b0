/** Real Kafka Streams applications, of several versions. */
package io.muster.cluster.streams;
