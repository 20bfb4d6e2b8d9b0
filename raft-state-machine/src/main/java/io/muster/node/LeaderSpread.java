package io.muster.node;

import io.muster.raft.RatisNode;
import io.muster.raft.election.LeaderTransfers;
import io.muster.support.Scheduler;
import io.muster.support.ThreadOwner;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Hands each shard that this node leads to a better leader that has been ready for a while: a node that reaches more nodes, as when a
 * link is cut, or else the shard's preferred node. No shard goes to a node that reaches fewer, so none moves back and forth.
 */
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
     * Starts the checks.
     *
     * @param settleTime how long the better leader must have kept up
     */
    public void start(Duration settleTime) {

        timer.every(settleTime.toMillis() / CHECKS, this::checkAll);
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
                        .log("a shard could not be handed to a better leader");
            }
        }
    }

    private void check(int shard) throws IOException {
        Optional<String> better = shards.leadership(shard).here() ? betterLeader(shard) : Optional.empty();
        passed[shard] = better.isPresent() ? passed[shard] + 1 : 0;
        if (passed[shard] == CHECKS) {
            passed[shard] = 0;
            shards.transferLeadership(shard, better.orElseThrow());
        }
    }

    /** A single shard has no preferred node: that would spread nothing. */
    private Optional<String> betterLeader(int shard) {
        LeaderTransfers transfers = raft.transfers(shard);
        Stream<String> preferred = Stream.of(transfers.preferredLeader())
                .filter(id -> shards.count() > 1 && !raft.links().isWorseConnected(id));
        return Stream.concat(raft.links().betterConnected().stream(), preferred)
                .filter(id -> transfers.readySuccessor(id).isPresent())
                .findFirst();
    }

    @Override
    public void close() {
        timer.shutdown();
    }
}
