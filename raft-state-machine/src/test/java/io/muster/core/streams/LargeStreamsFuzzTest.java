package io.muster.core.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.MeteredGroup;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Large, well-formed Streams groups: no decision may allocate more than is in proportion to the topology's bytes and the group's tasks.
 * {@code -Drandom.seed=N} draws other groups, and {@code -Dfuzz.runs=N} runs longer.
 */
class LargeStreamsFuzzTest {
    private static final long ALLOCATED_PER_BYTE = 1_000;
    private static final long ALLOCATED_PER_TASK = 5_000;
    private static final long WARM_UP_BYTES = 10_000_000;

    @ParameterizedTest
    @EnumSource
    void life_ofALargeGroup_costsInProportionToItsSize(TopologyShape shape) {
        long firstSeed = Long.getLong("random.seed", 1);
        for (int run = 0; run < Integer.getInteger("fuzz.runs", 1); run++) {
            try {
                check(shape, new Random(firstSeed + run + shape.name().hashCode()));
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(shape + " fails with -Drandom.seed=" + (firstSeed + run), e);
            }
        }
    }

    private static void check(TopologyShape shape, Random random) {
        LargeStreamsLife.Plan plan = new LargeStreamsLife.Plan(
                shape,
                400 + random.nextInt(200),
                1 + random.nextInt(2),
                2 + random.nextInt(10),
                1 + random.nextInt(3),
                random.nextBoolean() ? "sticky" : "highly_available",
                random.nextInt(3),
                random.nextInt(4));
        LargeStreamsLife life = new LargeStreamsLife(plan, random);
        long bound = WARM_UP_BYTES
                + ALLOCATED_PER_BYTE * life.topologyBytes()
                + ALLOCATED_PER_TASK * life.tasks() * (1 + plan.standbys());

        life.run((stage, costs) -> {
            for (MeteredGroup.Cost cost : costs) {
                String what = plan + ", " + stage + ", " + cost.what();
                assertThat(cost.allocatedBytes())
                        .as("bytes allocated in %s", what)
                        .isLessThan(bound);
            }
        });
    }
}
