package io.muster.server.config;

import static io.muster.support.ByteSizes.MEGABYTE;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.muster.capacity.MemoryPlan;
import io.muster.gateway.config.ConnectionLimits;
import io.muster.server.config.MusterConfig.Role;
import io.muster.support.ByteSizes;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A coordinator's {@link MemoryPlan} with its gateway's buffers, against the direct memory that the JVM allows (ADR 18). The shares of the
 * heap always fit, because they follow it.
 *
 * @param gatewayBytes for the gateway's requests and replies; 0 without a gateway
 * @param directLimitBytes {@code -XX:MaxDirectMemorySize}
 */
public record NodeMemory(MemoryPlan plan, long gatewayBytes, long directLimitBytes) {
    /** For the connections between the nodes. */
    private static final long NETWORK_BYTES = 32 * MEGABYTE;

    /** The launcher allows this multiple of the heap as direct memory. */
    private static final int DIRECT_PER_HEAP = 2;

    /** By default the gateway's buffers are a quarter of the heap. */
    private static final int HEAP_PER_GATEWAY = 4;

    private static final long HEAP_STEP_BYTES = 32 * MEGABYTE;

    /** Earlier releases started with this much direct memory per shard, so no less may be refused now. */
    private static final long EARLIER_BYTES_PER_SHARD = 20 * MEGABYTE;

    /** In this JVM; empty for a node that is only a gateway. */
    public static Optional<NodeMemory> of(MusterConfig config) {
        if (!config.node().has(Role.COORDINATOR)) {
            return Optional.empty();
        }
        MemoryPlan plan = MemoryPlan.ofThisJvm(config.cluster().shards());
        ConnectionLimits limits = config.gateway().limits();
        long gatewayBytes =
                config.node().has(Role.GATEWAY) ? limits.requestMemoryBytes() + limits.replyMemoryBytes() : 0;
        return Optional.of(new NodeMemory(plan, gatewayBytes, directLimit(plan.heapBytes())));
    }

    private static long directLimit(long heapBytes) {
        HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        long limit = jvm == null
                ? 0
                : Long.parseLong(jvm.getVMOption("MaxDirectMemorySize").getValue());
        return limit == 0 ? heapBytes : limit;
    }

    /** Why the node must not start. */
    public Optional<String> fault() {
        return shortage().filter(text -> directLimitBytes < EARLIER_BYTES_PER_SHARD * plan.shards());
    }

    /** Why the node may run out of memory under load, though it starts. */
    public Optional<String> warning() {
        return fault().isPresent() ? Optional.empty() : shortage();
    }

    /** The shares, for the log. */
    public Map<String, String> shares() {
        Map<String, String> shares = new LinkedHashMap<>();
        shares.put("heap", ByteSizes.text(plan.heapBytes()));
        shares.put("statePerShard", ByteSizes.text(plan.shardStateBytes()));
        shares.put("statePerGroup", ByteSizes.text(plan.groupStateBytes()));
        shares.put("queuedRequests", ByteSizes.text(plan.queuedCommandBytes()));
        shares.put("logCache", ByteSizes.text(plan.logCacheBytes()));
        shares.put("directLogBuffers", ByteSizes.text(logBufferBytes()));
        shares.put("directGatewayBuffers", ByteSizes.text(gatewayBytes));
        shares.put("rocksDb", ByteSizes.text(plan.storeBytes()));
        return shares;
    }

    private Optional<String> shortage() {
        long needed = directBytes(gatewayBytes);
        if (needed <= directLimitBytes) {
            return Optional.empty();
        }
        long heap = neededHeapBytes();
        String remedy = heap > plan.heapBytes()
                ? "set MUSTER_HEAP to " + heap / MEGABYTE + "m or more"
                : "set -XX:MaxDirectMemorySize to " + (needed / MEGABYTE + 1) + "m or more";
        return Optional.of("cluster.shards: with " + plan.shards() + " shard(s) the node needs "
                + ByteSizes.text(needed) + " of direct memory, and has " + ByteSizes.text(directLimitBytes)
                + " beside a heap of " + ByteSizes.text(plan.heapBytes()) + "; " + remedy);
    }

    private long neededHeapBytes() {
        long heap = HEAP_STEP_BYTES;
        while (directBytes(gatewayBytesAt(heap)) > DIRECT_PER_HEAP * heap) {
            heap += HEAP_STEP_BYTES;
        }
        return heap;
    }

    /** At most: the gateway's default for requests has a floor, and both may be configured. */
    private long gatewayBytesAt(long heapBytes) {
        return gatewayBytes == 0 ? 0 : gatewayBytes + Math.max(0, heapBytes - plan.heapBytes()) / HEAP_PER_GATEWAY;
    }

    private long directBytes(long ofGatewayBytes) {
        return logBufferBytes() + ofGatewayBytes + NETWORK_BYTES;
    }

    private long logBufferBytes() {
        return plan.shards() * plan.logWriteBufferBytes();
    }
}
