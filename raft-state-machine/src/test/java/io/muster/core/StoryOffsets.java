package io.muster.core;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.steering.PartitionOffsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What the brokers tell a seek in a story. Every partition has the offsets 5 to 100, and the group is at 10 unless the topic is "fresh" or "short". */
final class StoryOffsets {
    private final Map<String, Long> committed = new HashMap<>();

    BrokerOutcome read(BrokerOperation.ReadOffsets read) {
        List<PartitionOffsets> all = new ArrayList<>();
        read.scope().partitions().forEach((topic, number) -> {
            long offset = committed.getOrDefault(
                    topic + number, topic.equals("fresh") ? PartitionOffsets.NONE : topic.equals("short") ? 200 : 10);
            all.add(new PartitionOffsets(topic, number, offset, 5, 100, PartitionOffsets.NONE));
        });
        return new BrokerOutcome.OffsetsRead(all);
    }

    BrokerOutcome set(BrokerOperation.SetOffsets set) {
        set.moves().forEach(move -> committed.put(move.topic() + move.partition(), move.to()));
        return new BrokerOutcome.OffsetsSet();
    }
}
