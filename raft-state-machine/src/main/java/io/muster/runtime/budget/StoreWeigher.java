package io.muster.runtime.budget;

import io.muster.core.GroupEngine;
import io.muster.core.state.Group;
import io.muster.core.state.GroupWeight;
import io.muster.runtime.port.ShardPorts;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Weighs a shard's stored groups in the background, a few at a time, and keeps none of them (ADR 18). Called on the shard's thread. */
public final class StoreWeigher {
    private static final Logger LOG = LoggerFactory.getLogger(StoreWeigher.class);
    private static final int GROUPS_PER_STEP = 50;
    private static final long STEP_PAUSE_MILLIS = 10;
    private static final long MIN_INTERVAL_MILLIS = 300_000;

    private final int shard;
    private final GroupEngine engine;
    private final ShardPorts ports;
    private final Executor shardThread;
    private long nextMillis = Long.MIN_VALUE;

    public StoreWeigher(int shard, GroupEngine engine, ShardPorts ports, Executor shardThread) {
        this.shard = shard;
        this.engine = engine;
        this.ports = ports;
        this.shardThread = shardThread;
    }

    /** Gives the total in bytes to {@code then}, on the shard's thread. Does nothing during a weighing, or soon after one. */
    void weigh(LongConsumer then) {
        if (ports.clock().monotonicMillis() < nextMillis) {
            return;
        }
        nextMillis = Long.MAX_VALUE;
        inBackground(() -> {
            List<String> groupIds = new ArrayList<>();
            ports.groups().forEachId(groupIds::add);
            step(groupIds.iterator(), 0, then);
        });
    }

    private void step(Iterator<String> groupIds, long before, LongConsumer then) {
        long sum = before;
        for (int i = 0; i < GROUPS_PER_STEP && groupIds.hasNext(); i++) {
            String groupId = groupIds.next();
            Group group = ports.groups().load(groupId).replay(groupId, engine);
            sum += group.isDormant()
                    ? GroupWeight.ofEvicted(groupId)
                    : GroupWeight.of(group).bytes();
        }
        long total = sum;
        if (groupIds.hasNext()) {
            ports.timers().scheduleOnTicker(() -> inBackground(() -> step(groupIds, total, then)), STEP_PAUSE_MILLIS);
        } else {
            shardThread.execute(() -> {
                finish();
                then.accept(total);
            });
        }
    }

    private void inBackground(Runnable step) {
        ports.timers().executeInBackground(() -> {
            try {
                step.run();
            } catch (RuntimeException | StackOverflowError e) {
                LOG.atDebug().addKeyValue("shard", shard).setCause(e).log("the shard's groups cannot be weighed");
                shardThread.execute(this::finish);
            }
        });
    }

    private void finish() {
        nextMillis = ports.clock().monotonicMillis() + MIN_INTERVAL_MILLIS;
    }
}
