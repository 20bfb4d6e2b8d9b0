package io.muster.cluster.simulation.checks;

import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.machine.VirtualTime;
import java.util.HashSet;
import java.util.Set;

/** Every member commits again within a bound, and none loses its session. */
public final class ProgressChecks {
    private static final long CHECK_MILLIS = 500;

    /** A new member's first commit also waits for a claim or a rebalance. */
    private static final long JOIN_MILLIS = 10_000;

    private final VirtualTime time;
    private final Checks checks;
    private final long boundMillis;
    private final Set<String> excusedGroups = new HashSet<>();
    private long longestStallMillis;

    public ProgressChecks(SimulatedCluster cluster, long boundMillis) {
        this.time = cluster.time();
        this.checks = cluster.checks();
        this.boundMillis = boundMillis;
    }

    /** Checks a member that starts now, until the life ends. */
    public void watch(String groupId, String memberId) {
        check(groupId, memberId, 0, time.now() + JOIN_MILLIS);
    }

    /** Ends the checks of this group's members. */
    public void excuse(String groupId) {
        excusedGroups.add(groupId);
    }

    public long longestStallMillis() {
        return longestStallMillis;
    }

    private void check(String groupId, String memberId, int storedBefore, long since) {
        if (excusedGroups.contains(groupId)) {
            return;
        }
        long stallMillis = time.now() - since;
        longestStallMillis = Math.max(longestStallMillis, stallMillis);
        if (checks.groups().wasRemovedBetween(groupId, memberId, 0, time.now())) {
            throw new AssertionError("a live member loses its session: " + memberId + " at " + time.now());
        }
        if (stallMillis > boundMillis) {
            throw new AssertionError(
                    "no progress: " + memberId + " commits nothing from " + since + " to " + time.now());
        }
        int stored = checks.offsets().storedBy(memberId);
        long lastCommit = stored > storedBefore ? time.now() : since;
        time.after(CHECK_MILLIS, () -> check(groupId, memberId, stored, lastCommit));
    }
}
