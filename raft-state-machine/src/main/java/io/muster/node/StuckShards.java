package io.muster.node;

import io.muster.raft.RatisNode;
import io.muster.raft.election.LeaderTransfers;
import io.muster.runtime.timer.StuckThreadDetector;
import io.muster.support.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the threads of a node's shards, and moves a shard whose thread is stuck to another node (ADR 14). Neither Raft nor the
 * store needs that thread, so the node goes on voting and applying.
 */
public final class StuckShards implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(StuckShards.class);

    private final RatisNode raft;
    private final NodeShards shards;

    /** Whether it was announced to the gateways that the shard is stuck. */
    private final boolean[] announced;

    /** Two threads, because a transfer blocks for seconds and must not delay the ticks. */
    private final Scheduler threads = new Scheduler("shard-watch", 2);

    public StuckShards(RatisNode raft, NodeShards shards) {
        this.raft = raft;
        this.shards = shards;
        this.announced = new boolean[shards.count()];
    }

    public void start() {
        start(Duration.ofMillis(StuckThreadDetector.TICK_MILLIS));
    }

    void start(Duration tick) {
        for (int shard = 0; shard < shards.count(); shard++) {
            raft.avoidLeading(shard, shards.leader(shard).stuckDetector()::wasStuckLately);
        }
        threads.every(0, tick.toMillis(), () -> forEachShard(this::tick));
        threads.every(0, tick.toMillis(), () -> forEachShard(this::check));
    }

    private void forEachShard(IntConsumer step) {
        for (int shard = 0; shard < shards.count() && !threads.isShutdown(); shard++) {
            try {
                step.accept(shard);
            } catch (RuntimeException e) {
                LOG.atWarn().addKeyValue("shard", shard).setCause(e).log("a stuck shard could not be handled");
            }
        }
    }

    private void tick(int shard) {
        boolean wasStuck = shards.isStuck(shard);
        shards.leader(shard).stuckDetector().tick();
        if (wasStuck && !shards.isStuck(shard)) {
            shards.resume(shard);
        }
    }

    /** The transfer comes first: notifying the gateways takes locks that the stuck thread may hold. */
    private void check(int shard) {
        boolean stuck = shards.isStuck(shard);
        if (stuck && shards.led().contains(shard)) {
            handOver(shard);
        }
        if (stuck && !announced[shard]) {
            shards.gateways().announce(shard);
            shards.leader(shard).abandonCommands();
        }
        announced[shard] = stuck;
    }

    /** Without a successor the node keeps the shard, and its thread may still finish. */
    private void handOver(int shard) {
        LeaderTransfers transfers = raft.transfers(shard);
        Optional<String> successor = transfers.readySuccessor("");
        if (successor.isEmpty()) {
            return;
        }
        try {
            transfers.moveTo(successor.get());
            LOG.atWarn()
                    .addKeyValue("shard", shard)
                    .addKeyValue("leaderId", successor.get())
                    .log("a shard whose thread is stuck was handed over");
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("shard", shard)
                    .addKeyValue("reason", e.getMessage())
                    .log("a shard whose thread is stuck could not be handed over; it is tried again");
        }
    }

    @Override
    public void close() {
        threads.shutdown();
    }
}
