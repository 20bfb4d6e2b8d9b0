package io.muster.gateway.broker.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AwaitedTopicsTest {
    private final AwaitedTopics awaited = new AwaitedTopics();

    @Test
    void topicThatStaysMissing_isGivenUp() {
        awaited.add("old", 0);
        awaited.add("old", 1);
        awaited.add("new", 1);

        assertThat(awaited.names(AwaitedTopics.WAIT_NANOS)).containsExactly("new");
    }

    @Test
    void tooManyTopics_displaceTheOldest() {
        IntStream.rangeClosed(0, AwaitedTopics.MAX_NAMES).forEach(number -> awaited.add("t" + number, 0));

        assertThat(awaited.names(0)).hasSize(AwaitedTopics.MAX_NAMES).doesNotContain("t0");
    }
}
