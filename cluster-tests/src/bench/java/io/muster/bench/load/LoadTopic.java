package io.muster.bench.load;

import org.apache.kafka.common.Uuid;

/** The one topic that a group reads. */
public record LoadTopic(String name, Uuid id, int partitions) {}
