/** An operator's procedures and questions, with real clients at work. */
package io.muster.cluster.operations;
