package io.muster.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.value.topology.TopicFacts;
import io.muster.session.BrokerOffsets.Position;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class BrokerOffsetsTest {
    @Test
    void facts_holdForATopic_onlyIfTheyHoldForAllItsPartitions() {
        List<Position> positions = List.of(
                position("purged", 0, 9, 9),
                position("rewound", 0, 4, 4),
                position("used", 0, 9, 9),
                position("used", 1, 0, 4),
                position("offline", 0, 9, 9),
                new Position("offline", 1, OptionalLong.empty(), OptionalLong.empty()));
        Partitions<String> asked = Partitions.copyOf(
                Map.of("purged", List.of(0), "rewound", List.of(0), "used", List.of(0, 1), "offline", List.of(0, 1)));

        TopicFacts facts = new BrokerOffsets.Reading(positions, Optional.empty()).facts(asked);

        assertThat(facts.empty()).containsExactly("purged");
        assertThat(facts.unconsumed()).containsExactly("purged", "rewound");
    }

    private static Position position(String topic, int partition, long start, long committed) {
        return new Position(
                topic,
                partition,
                OptionalLong.of(committed),
                OptionalLong.of(start),
                OptionalLong.of(9),
                OptionalLong.of(9));
    }
}
