package io.muster.core.value.topology;

import io.muster.core.value.config.ConfigChoice;

/** What a Streams group does with a changed topology from a client that sends no topology epoch. */
public enum TopologyPolicy implements ConfigChoice {
    /** Refuses every change, as Kafka does. */
    REFUSE,
    /** Accepts a change that loses nothing. Others need approval. */
    COMPATIBLE,
    /** Every change needs approval. */
    APPROVE
}
