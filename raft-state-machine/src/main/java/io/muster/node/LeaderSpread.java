package io.muster.node;

import io.muster.raft.RatisNode;
import io.muster.support.Scheduler;
import io.muster.support.ThreadOwner;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Returns each shard that this node leads to its preferred node, once that node has kept up with the log for a while and is not stuck. */
public final class LeaderSpread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderSpread.class);

    /** A node that has just started, or that keeps crashing, does not pass this many checks in a row. */
    private static final int CHECKS = 5;

    private final RatisNode raft;
    private final NodeShards shards;
    private final int[] passed;
    private final Scheduler timer = new Scheduler("leader-spread");
    private final ThreadOwner owner = new ThreadOwner();

    public LeaderSpread(RatisNode raft, NodeShards shards) {
        this.raft = raft;
        this.shards = shards;
        this.passed = new int[shards.count()];
    }

    /**
     * Starts the checks. A single shard is never moved: that would spread nothing.
     *
     * @param settleTime how long the preferred node must have kept up
     */
    public void start(Duration settleTime) {

        if (shards.count() > 1) {
            timer.every(settleTime.toMillis() / CHECKS, this::checkAll);
        }
    }

    private void checkAll() {
        assert owner.isCurrent();
        for (int shard = 0; shard < shards.count() && !timer.isShutdown(); shard++) {
            try {
                check(shard);
            } catch (IOException | RuntimeException e) {
                LOG.atWarn()
                        .addKeyValue("shard", shard)
                        .addKeyValue("reason", e.getMessage())
                        .setCause(e instanceof IOException ? null : e)
                        .log("a shard could not be returned to its preferred node");
            }
        }
    }

    private void check(int shard) throws IOException {
        String preferred = raft.transfers(shard).preferredLeader();
        boolean ready = shards.leadership(shard).here()
                && raft.transfers(shard).readySuccessor(preferred).isPresent();
        passed[shard] = ready ? passed[shard] + 1 : 0;
        if (passed[shard] == CHECKS) {
            passed[shard] = 0;
            shards.transferLeadership(shard, preferred);
        }
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
