package io.muster.node;

import io.muster.capacity.WriteProbe;
import io.muster.raft.RatisNode;
import io.muster.support.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives up the shards that this node leads while its disk hangs. Raft would keep such a leader, because heartbeats need no write. */
public final class HungDiskHandOver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(HungDiskHandOver.class);

    private final RatisNode raft;
    private final int shards;
    private final WriteProbe probe;
    /** One per shard: this node cannot store its successor's term, so even a transfer that works waits out its timeout. */
    private final Scheduler threads;

    public HungDiskHandOver(RatisNode raft, int shards, WriteProbe probe) {
        this.raft = raft;
        this.shards = shards;
        this.probe = probe;
        this.threads = new Scheduler("disk-hand-over", shards);
    }

    /** @param tick of the probe */
    public void start(Duration tick) {
        raft.watchDisk(probe);
        probe.start(tick);
        IntStream.range(0, shards).forEach(shard -> threads.every(tick.toMillis() / 2, () -> check(shard)));
    }

    private void check(int shard) {
        try {
            if (probe.isHung() && raft.transfers(shard).resign()) {
                LOG.atWarn().addKeyValue("shard", shard).log("a shard was given up, because the disk hangs");
            }
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("shard", shard)
                    .addKeyValue("reason", e.getMessage())
                    .log("a shard on a disk that hangs could not be given up; it is tried again");
        }
    }

    @Override
    public void close() {
        threads.shutdown();
        probe.close();
    }
}
