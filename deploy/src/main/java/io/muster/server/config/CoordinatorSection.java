package io.muster.server.config;

import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.CoordinatorConfig.LoadBalancing;
import io.muster.core.value.CoordinatorConfig.Retention;
import io.muster.core.value.CoordinatorConfig.StreamsDefaults;
import io.muster.core.value.CoordinatorConfig.TypeDefaults;
import io.muster.core.value.GroupType;
import io.muster.core.value.assignment.Assignor;
import io.muster.core.value.classic.MigrationPolicy;
import io.muster.core.value.config.ConfigChoice;
import io.muster.core.value.steering.StartPolicy;
import io.muster.core.value.topology.TopologyPolicy;
import io.muster.server.config.yaml.ConfigSection;
import java.util.List;

/** Reads the defaults and limits of groups. They should be the same on all nodes. */
final class CoordinatorSection {
    private CoordinatorSection() {}

    static CoordinatorConfig read(ConfigSection section, String clusterName, boolean isCoordinator) {
        AssignorSettings assignors = new AssignorSettings(section, isCoordinator);
        ConfigSection streams = section.section("streams");
        StreamsDefaults onlyStreams = new StreamsDefaults(
                streams.millis("initialRebalanceDelay", "3s", "0ms", "10m"),
                streams.integer("numStandbyReplicas", 0, 0, 100),
                streams.integer("maxStandbyReplicas", 2, 0, 100),
                streams.millis("taskOffsetInterval", "60s", "1s", "1h"),
                streams.integer("acceptableRecoveryLag", 10_000, 0, Integer.MAX_VALUE),
                choice(streams, "topologyUpdatePolicy", "compatible", TopologyPolicy.values()),
                assignors.read(streams, GroupType.STREAMS));
        if (onlyStreams.numStandbyReplicas() > onlyStreams.maxStandbyReplicas()
                && streams.isValid("maxStandbyReplicas")) {
            streams.refuse(
                    "numStandbyReplicas",
                    "must be at most maxStandbyReplicas (" + onlyStreams.maxStandbyReplicas() + "), but is "
                            + onlyStreams.numStandbyReplicas());
        }
        ConfigSection consumer = section.section("consumer");
        MigrationPolicy policy = choice(consumer, "migrationPolicy", "bidirectional", MigrationPolicy.values());
        StartPolicy start = choice(consumer, "startOffset", "added", StartPolicy.values());
        boolean adoptsClassic = consumer.flag("adoptClassic", false);
        if (adoptsClassic && policy != MigrationPolicy.BIDIRECTIONAL) {
            consumer.refuse(
                    "adoptClassic",
                    "needs migrationPolicy bidirectional, so that the groups can go back to the brokers");
        }
        int initialDelayMillis = consumer.millis("initialRebalanceDelay", "3s", "0ms", "10m");
        List<Assignor> partitionAssignors = assignors.read(consumer, GroupType.CONSUMER);
        LoadBalancing loadBalancing =
                new LoadBalancing(consumer.flag("loadBalancing", false), streams.flag("loadBalancing", false), true);
        CoordinatorConfig config = new CoordinatorConfig(
                clusterName,
                type(consumer),
                type(streams),
                onlyStreams,
                retention(section),
                new CoordinatorConfig.ConsumerDefaults(
                        section.millis("patternRefresh", "10s", "10s", "1h"),
                        policy,
                        start,
                        adoptsClassic,
                        initialDelayMillis,
                        partitionAssignors),
                section.millis("brokerWaitTimeout", "3s", "100ms", "30s"),
                section.integer("largeTargetSize", CoordinatorConfig.DEFAULT_LARGE_TARGET_SIZE, 0, Integer.MAX_VALUE),
                section.flag("shortHeartbeats", true),
                loadBalancing);
        section.requireNothingElse();
        return config;
    }

    /** For a coordinator that does not sample its groups, and so knows no load. */
    static CoordinatorConfig withoutSampler(ConfigSection root, CoordinatorConfig config) {
        String message = "needs health.enabled, because the samples measure the load";
        if (config.loadBalancing().consumer()) {
            root.refuse("coordinator.consumer.loadBalancing", message);
        }
        if (config.loadBalancing().streams()) {
            root.refuse("coordinator.streams.loadBalancing", message);
        }
        return config.withLoadBalancing(new LoadBalancing(false, false, false));
    }

    /** Without {@code emptyGroupRelease} the claim leaves early, so no value of that key is its default. */
    private static Retention retention(ConfigSection section) {
        int sessionTimeoutMillis = section.millis("claimSessionTimeout", "30m", "30s", "30m");
        section.declare("emptyGroupRelease", "1s to 20d", "");
        int releaseMillis = section.millis("emptyGroupRelease", "10m", "1s", "20d");
        boolean isSet = section.has("emptyGroupRelease");
        // The key itself is shared as 10m in both cases, also by 0.7.0, so doctor compares this under a name of its
        // own.
        section.share("emptyGroupRelease in the file", isSet ? "present" : "absent");
        return new Retention(
                sessionTimeoutMillis,
                isSet ? releaseMillis : Retention.DEFAULT.emptyGroupHoldMillis(),
                releaseMillis,
                section.millis("emptyGroupCheckInterval", "10m", "1s", "20d"),
                section.millis("historyRetention", "7d", "1m", "20d"));
    }

    private static TypeDefaults type(ConfigSection section) {
        TypeDefaults kafka = TypeDefaults.KAFKA;
        TypeDefaults defaults = new TypeDefaults(
                section.millis("sessionTimeout", "45s", "1s", "1h"),
                section.millis("minSessionTimeout", "45s", "1s", "1h"),
                section.millis("maxSessionTimeout", "60s", "1s", "1h"),
                section.millis("heartbeatInterval", "5s", "100ms", "10m"),
                section.millis("minHeartbeatInterval", "5s", "100ms", "10m"),
                section.millis("maxHeartbeatInterval", "15s", "100ms", "10m"),
                section.millis("assignmentInterval", "0ms", "0ms", "10m"),
                section.integer("maxSize", kafka.maxSize(), 1, Integer.MAX_VALUE));
        section.requireNothingElse();
        requireWithin(
                section,
                "SessionTimeout",
                defaults.sessionTimeoutMillis(),
                new Bounds(defaults.minSessionTimeoutMillis(), defaults.maxSessionTimeoutMillis()));
        requireWithin(
                section,
                "HeartbeatInterval",
                defaults.heartbeatIntervalMillis(),
                new Bounds(defaults.minHeartbeatIntervalMillis(), defaults.maxHeartbeatIntervalMillis()));
        return defaults;
    }

    private record Bounds(int lowestMillis, int highestMillis) {}

    /** @param name what the keys of the two bounds end with */
    private static void requireWithin(ConfigSection section, String name, int millis, Bounds bounds) {
        if (section.isValid("min" + name, "max" + name)
                && (millis < bounds.lowestMillis() || millis > bounds.highestMillis())) {
            section.refuse(
                    Character.toLowerCase(name.charAt(0)) + name.substring(1),
                    "must be between min%s (%s) and max%s (%s), but is %s"
                            .formatted(
                                    name,
                                    ConfigSection.written(bounds.lowestMillis()),
                                    name,
                                    ConfigSection.written(bounds.highestMillis()),
                                    ConfigSection.written(millis)));
        }
    }

    private static <C extends ConfigChoice> C choice(ConfigSection section, String key, String fallback, C[] choices) {
        return section.choice(key, fallback, ConfigChoice.configValues(choices))
                .flatMap(name -> ConfigChoice.named(choices, name))
                .orElseThrow();
    }
}
