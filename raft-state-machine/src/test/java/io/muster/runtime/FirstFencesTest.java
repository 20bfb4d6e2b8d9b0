package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a new leader of many groups fences them. */
final class FirstFencesTest {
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
    void fences_thatNobodyWaitsFor_areSpread() {
        shard.run(900);
        assertThat(shard.fenced()).hasSize(LoadedGroups.CLAIM_CHECKS_PER_SECOND);

        shard.run(1_000);
        assertThat(shard.fenced()).hasSize(2 * LoadedGroups.CLAIM_CHECKS_PER_SECOND);

        shard.run(2_000);
        assertThat(shard.fenced()).hasSize(GROUPS).doesNotHaveDuplicates();
    }

    /** The member may have a standing admission of the last leader. */
    @Test
    void removal_getsItsFenceAtOnce_andNoSecondOneFollows() {
        shard.ask(beat(LAST, "m", -1));
        assertThat(shard.fenced()).contains(LAST);

        shard.run(10_000);
        assertThat(shard.fenced()).containsOnlyOnce(LAST);
    }

    @Test
    void nextLeadership_doesNotQueueBehindTheLast() {
        shard.leader().leaderLost();

        shard.lead();

        assertThat(shard.fenced()).hasSize(2 * LoadedGroups.CLAIM_CHECKS_PER_SECOND);
    }
}
