package io.muster.core.value;

import io.muster.core.value.CoordinatorConfig.ConsumerDefaults;
import io.muster.core.value.CoordinatorConfig.Retention;
import io.muster.core.value.CoordinatorConfig.StreamsDefaults;
import io.muster.core.value.assignment.Assignor;
import java.util.List;

/** Copies of a coordinator's configuration in which one part differs. */
public final class ChangedConfigs {
    private ChangedConfigs() {}

    public static CoordinatorConfig withRetention(CoordinatorConfig config, Retention retention) {
        return with(config, config.onlyStreams(), retention, config.onlyConsumer());
    }

    public static CoordinatorConfig withHistoryMillis(CoordinatorConfig config, long millis) {
        Retention old = config.retention();
        return withRetention(
                config,
                new Retention(
                        old.claimSessionTimeoutMillis(),
                        old.emptyGroupHoldMillis(),
                        old.emptyGroupReleaseMillis(),
                        old.emptyGroupCheckIntervalMillis(),
                        millis));
    }

    public static CoordinatorConfig withAssignors(
            CoordinatorConfig config, List<Assignor> ofConsumers, List<Assignor> ofStreams) {
        StreamsDefaults streams = config.onlyStreams();
        ConsumerDefaults consumer = config.onlyConsumer();
        return with(
                config,
                new StreamsDefaults(
                        streams.initialRebalanceDelayMillis(),
                        streams.numStandbyReplicas(),
                        streams.maxStandbyReplicas(),
                        streams.taskOffsetIntervalMillis(),
                        streams.acceptableRecoveryLag(),
                        streams.topologyPolicy(),
                        ofStreams),
                config.retention(),
                new ConsumerDefaults(
                        consumer.patternRefreshMillis(),
                        consumer.migrationPolicy(),
                        consumer.startPolicy(),
                        consumer.adoptsClassic(),
                        consumer.initialRebalanceDelayMillis(),
                        ofConsumers));
    }

    public static CoordinatorConfig adoptingClassic(CoordinatorConfig config, boolean adopts) {
        ConsumerDefaults old = config.onlyConsumer();
        return with(
                config,
                config.onlyStreams(),
                config.retention(),
                new ConsumerDefaults(
                        old.patternRefreshMillis(),
                        old.migrationPolicy(),
                        old.startPolicy(),
                        adopts,
                        old.initialRebalanceDelayMillis(),
                        old.assignors()));
    }

    private static CoordinatorConfig with(
            CoordinatorConfig config, StreamsDefaults streams, Retention retention, ConsumerDefaults consumer) {
        return new CoordinatorConfig(
                config.clusterName(),
                config.consumer(),
                config.streams(),
                streams,
                retention,
                consumer,
                config.maxWaitMillis(),
                config.largeTargetSize(),
                config.shortHeartbeats(),
                config.loadBalancing());
    }
}
