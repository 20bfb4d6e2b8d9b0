package io.muster.core.state;

import static io.muster.core.state.GroupConfigs.CONSUMER_START_OFFSET;
import static io.muster.core.state.GroupConfigs.STREAMS_ASSIGNOR_NAME;
import static io.muster.core.state.GroupConfigs.STREAMS_RACK_AWARE_TAGS;

import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.RefusalCause;
import io.muster.core.message.FeatureLevel;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.steering.StartPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Validates and applies changes to a group's configs. */
public final class GroupConfigUpdates {
    private GroupConfigUpdates() {}

    /** The group's own configs after valid changes; an empty value removes one. */
    public static SortedMap<String, String> changed(Group group, Map<String, Optional<String>> changes) {
        SortedMap<String, String> next = new TreeMap<>(group.configs());
        changes.forEach((name, value) ->
                next.compute(name, (same, before) -> value.map(String::trim).orElse(null)));
        return next;
    }

    /** Kafka's error message for invalid changes; empty if they are valid. */
    public static Optional<String> validate(Map<String, Optional<String>> changes, CoordinatorConfig config) {
        return changes.entrySet().stream()
                .flatMap(change -> errorOf(change.getKey(), change.getValue(), config).stream())
                .findFirst();
    }

    private static Optional<String> errorOf(String name, Optional<String> value, CoordinatorConfig config) {
        Optional<GroupConfigDefinition> known = GroupConfigs.find(name);
        return known.isEmpty()
                ? Optional.of("Unknown group config name: " + name)
                : value.flatMap(text -> known.get().check().validate(known.get(), text, config));
    }

    public static String unknownAssignor(String name, List<String> known) {
        return STREAMS_ASSIGNOR_NAME + " '" + name + "' is not a registered task assignor. Registered assignors are: "
                + known + ".";
    }

    /** The cause of the refusal of invalid changes. */
    public static RefusalCause limitExceededBy(Map<String, Optional<String>> changes) {
        String tags =
                changes.getOrDefault(STREAMS_RACK_AWARE_TAGS, Optional.empty()).orElse("");
        return tags.split(",", -1).length > ClientLimit.RACK_AWARE_TAGS.max()
                ? ClientLimit.RACK_AWARE_TAGS
                : RefusalCause.Other.NONE;
    }

    /** Why these changes must wait for the feature level; empty if they need not. */
    public static Optional<String> validateLevel(Map<String, Optional<String>> changes, int featureLevel) {
        return changes.getOrDefault(CONSUMER_START_OFFSET, Optional.empty())
                .filter(value -> featureLevel < FeatureLevel.ADDED_PARTITIONS
                        && value.trim().equalsIgnoreCase(StartPolicy.ADDED.configValue()))
                .map(_ -> CONSUMER_START_OFFSET + " needs feature level " + FeatureLevel.ADDED_PARTITIONS
                        + "; finish the upgrade and run `muster cluster raise-level`.");
    }
}
