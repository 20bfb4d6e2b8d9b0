package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a new leader of many groups fences them. */
final class ClaimCheckPacerTest {
    private static final int GROUPS = 50;
    private static final String LAST = "g149";

    private final ShardFixture shard = new ShardFixture();

    @BeforeEach
    void failOver() {
        shard.lead();
        IntStream.range(100, 100 + GROUPS).forEach(i -> shard.joined("g" + i, "m"));
        shard.leader().leaderLost();
        shard.lead();
    }

    @Test
    void fences_waitForTheFirstHeartbeats_andAreSpread() {
        shard.run(ClaimCheckPacer.PAUSE_MILLIS - 100);
        assertThat(shard.fenced()).hasSize(ClaimCheckPacer.MAX_IMMEDIATE);

        shard.run(100 + ClaimCheckPacer.GAP_MILLIS * GROUPS / 2);
        assertThat(shard.fenced()).hasSizeBetween(ClaimCheckPacer.MAX_IMMEDIATE + 1, GROUPS - 1);

        shard.run(1_000);
        assertThat(shard.fenced()).hasSize(GROUPS).doesNotHaveDuplicates();
    }

    @Test
    void handOver_getsItsFenceAtOnce_andNoSecondOneFollows() {
        shard.ask(beat(LAST, "m", -1));

        assertThat(shard.joined(LAST, "n").assignment()).isEqualTo(Partitions.none());

        assertThat(shard.fenced()).contains(LAST);
        shard.run(2 * ClaimCheckPacer.PAUSE_MILLIS);
        assertThat(shard.fenced()).containsOnlyOnce(LAST);
    }

    @Test
    void nextLeadership_doesNotQueueBehindTheLast() {
        shard.leader().leaderLost();

        shard.lead();

        assertThat(shard.fenced()).hasSize(2 * ClaimCheckPacer.MAX_IMMEDIATE);
    }
}
