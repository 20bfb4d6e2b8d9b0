package io.muster.server.config;

import static io.muster.support.ByteSizes.MEGABYTE;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.capacity.MemoryPlan;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class NodeMemoryTest {
    private static final int MAX_SHARDS = 64;

    @Test
    void anyNumberOfShards_fitsTheDefaultHeap() {
        for (int shards = 1; shards <= MAX_SHARDS; shards++) {
            NodeMemory memory = launched(1024, shards);
            MemoryPlan plan = memory.plan();

            assertThat(memory.fault()).isEmpty();
            assertThat(memory.warning()).isEmpty();
            assertThat(plan.shardStateBytes() * shards + plan.logCacheBytes() + plan.queuedCommandBytes())
                    .isLessThan(plan.heapBytes() * 5 / 8);
        }
    }

    @Test
    void heapThatIsTooSmall_isAFault_thatNamesOneThatFits() {
        for (int shards = 16; shards <= MAX_SHARDS; shards++) {
            Matcher advice = Pattern.compile("cluster.shards: .*; set MUSTER_HEAP to (\\d+)m or more")
                    .matcher(launched(128, shards).fault().orElseThrow());
            assertThat(advice.matches()).isTrue();

            NodeMemory advised = launched(Integer.parseInt(advice.group(1)), shards);

            assertThat(advised.fault()).isEmpty();
            assertThat(advised.warning()).isEmpty();
        }
    }

    @Test
    void heapWithWhichEarlierReleasesStarted_isNeverAFault() {
        for (int shards = 1; shards <= MAX_SHARDS; shards++) {
            long heapBytes = 20 * MEGABYTE * shards;
            assertThat(new NodeMemory(new MemoryPlan(heapBytes, shards), gatewayBytes(heapBytes), heapBytes).fault())
                    .isEmpty();
        }
        assertThat(launched(64, 1).warning())
                .hasValueSatisfying(text -> assertThat(text).contains("MUSTER_HEAP"));
    }

    @Test
    void directMemoryThatWasSetTooLow_isNamedAsTheCause() {
        NodeMemory memory = new NodeMemory(new MemoryPlan(4096 * MEGABYTE, MAX_SHARDS), 0, 256 * MEGABYTE);

        assertThat(memory.fault().orElseThrow()).endsWith("set -XX:MaxDirectMemorySize to 809m or more");
    }

    /** As {@code bin/muster} starts a node with the gateway's defaults. */
    private static NodeMemory launched(int heapMegabytes, int shards) {
        long heapBytes = heapMegabytes * MEGABYTE;
        return new NodeMemory(new MemoryPlan(heapBytes, shards), gatewayBytes(heapBytes), 2 * heapBytes);
    }

    private static long gatewayBytes(long heapBytes) {
        return Math.max(100 * MEGABYTE, heapBytes / 8) + Math.max(16 * MEGABYTE, heapBytes / 8);
    }
}
