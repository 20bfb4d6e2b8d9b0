package io.muster.cluster.simulation;

import io.muster.cluster.ClusterIdentity;
import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.CoordinatorConfig.TypeDefaults;
import io.muster.core.value.claim.MusterMembers;
import java.util.List;

/** The cluster's configuration: Kafka's, with times that pass within a short life. */
public final class SimulatedConfig {
    public static final String CLUSTER_NAME = "sim";
    public static final String CLAIM_NAME = MusterMembers.CLAIM_PREFIX + CLUSTER_NAME;
    public static final ClusterIdentity IDENTITY =
            new ClusterIdentity("simulation", "incarnation", 1, List.of("0", "1", "2"));
    public static final int HEARTBEAT_MILLIS = 2_000;

    private static final int SESSION_MILLIS = 10_000;
    private static final int CLAIM_SESSION_MILLIS = 40_000;
    private static final TypeDefaults TYPE =
            new TypeDefaults(SESSION_MILLIS, 5_000, 60_000, HEARTBEAT_MILLIS, 1_000, 15_000, 0, Integer.MAX_VALUE);

    /** With this time the claim leaves early, as it does by default, and returns briefly to restart the retention. */
    private static final int RESTARTED_AFTER_MILLIS = 5_000;

    /** The short times let claims leave, and groups be evicted, before their members come back. */
    private static final List<Integer> RELEASE_MILLIS = List.of(RESTARTED_AFTER_MILLIS, 1_000, 600_000);

    private SimulatedConfig() {}

    static CoordinatorConfig defaults(boolean shortHeartbeats) {
        CoordinatorConfig defaults = CoordinatorConfig.defaults(CLUSTER_NAME);
        return new CoordinatorConfig(
                CLUSTER_NAME,
                defaults.consumer(),
                defaults.streams(),
                defaults.onlyStreams(),
                defaults.retention(),
                defaults.onlyConsumer(),
                defaults.maxWaitMillis(),
                defaults.largeTargetSize(),
                shortHeartbeats,
                defaults.loadBalancing());
    }

    static CoordinatorConfig pick(VirtualTime time) {
        CoordinatorConfig defaults = CoordinatorConfig.defaults(CLUSTER_NAME);
        boolean aside = time.pick(2) == 0;
        int releaseMillis = RELEASE_MILLIS.get(time.pick(RELEASE_MILLIS.size()));
        return new CoordinatorConfig(
                CLUSTER_NAME,
                TYPE,
                TYPE,
                defaults.onlyStreams(),
                new CoordinatorConfig.Retention(
                        CLAIM_SESSION_MILLIS,
                        releaseMillis == RESTARTED_AFTER_MILLIS ? 1_000 : releaseMillis,
                        releaseMillis,
                        time.pick(3) == 0 ? 5_000 : defaults.retention().emptyGroupCheckIntervalMillis(),
                        10_000),
                defaults.onlyConsumer(),
                defaults.maxWaitMillis(),
                aside ? 0 : defaults.largeTargetSize(),
                time.pick(2) == 0,
                defaults.loadBalancing());
    }
}
