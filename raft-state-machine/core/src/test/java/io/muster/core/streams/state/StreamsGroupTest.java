package io.muster.core.streams.state;

import static io.muster.core.streams.TopologyNotation.subtopology;
import static io.muster.core.streams.TopologyNotation.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.topology.Topologies;
import org.junit.jupiter.api.Test;

class StreamsGroupTest {
    @Test
    void consumedTopics_areSourcesAndRepartitionTopics_butNoChangelogs() {
        StreamsGroup group = StreamsGroup.NEW.withTopologies(Topologies.NONE.with(
                topology(0, subtopology("0", "in", ">shuffled"), subtopology("1", "*shuffled", "+changelog"))));

        assertThat(group.consumedTopics()).containsExactly("in", "shuffled");
    }
}
