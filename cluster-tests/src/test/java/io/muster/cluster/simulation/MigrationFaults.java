package io.muster.cluster.simulation;

import io.muster.cluster.simulation.checks.MigrationChecks;
import io.muster.cluster.simulation.machine.VirtualTime;

/** Strikes when a step of a migration begins, because the steps are too short for {@link Faults} to hit them often. */
final class MigrationFaults {
    private static final int PERCENT = 22;

    private final VirtualTime time;
    private final SimulatedCluster cluster;

    MigrationFaults(SimulatedCluster cluster) {
        this.time = cluster.time();
        this.cluster = cluster;
        MigrationChecks checks = cluster.checks().migrations();
        checks.onEachStep((groupId, step) -> {
            if (time.chance(PERCENT)) {
                time.after(time.pick(6), () -> {
                    time.trace("a fault strikes %s at %s", groupId, step);
                    checks.struck(groupId, step);
                    strike();
                });
            }
            if (time.chance(50)) {
                time.after(0, () -> cluster.prompts().prompt(groupId));
            }
        });
    }

    private void strike() {
        int what = time.pick(100);
        if (what < 30) {
            cluster.leader().ifPresent(leader -> cluster.crash(leader.node()));
        } else if (what < 40) {
            cluster.leader().ifPresent(leader -> leader.node().stop(time.pick(8_000)));
        } else if (what < 55) {
            cluster.gateway().pause(time.pick(8_000));
        } else if (what < 75) {
            cluster.gateway().cutOff(time.pick(25_000));
        } else if (what < 85) {
            cluster.restartGateway();
        } else {
            cluster.broker().goAway(time.pick(8_000));
        }
    }
}
