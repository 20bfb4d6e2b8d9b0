package io.muster.cluster.deploys;

import io.muster.cluster.nodes.AdminRun;
import io.muster.cluster.nodes.MusterCluster;
import io.muster.cluster.nodes.MusterNode;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs commands on a cluster and kills its leader, for tests that run side by side. At most one node is down. */
final class Operator {
    private final MusterCluster muster;
    private final AtomicInteger kills = new AtomicInteger();
    private List<MusterNode> up;

    Operator(MusterCluster muster) {
        this.muster = muster;
        this.up = muster.nodes();
    }

    String bootstrap() {
        return muster.bootstrap();
    }

    /** @param command what follows {@code muster} */
    synchronized AdminRun run(String command) {
        return muster.awaitLeader(up).run(command);
    }

    /** Kills the leader as {@code kill -9} does, and starts it again. Callers that wait for the previous node's start share one kill. */
    void killLeader() {
        int before = kills.get();
        synchronized (this) {
            if (kills.get() == before) {
                muster.nodes().forEach(MusterNode::awaitReady);
                MusterNode leader = muster.awaitLeader(muster.nodes());
                kills.incrementAndGet();
                leader.kill();
                up = muster.others(leader);
                muster.awaitLeader(up);
                leader.launch();
            }
        }
    }
}
