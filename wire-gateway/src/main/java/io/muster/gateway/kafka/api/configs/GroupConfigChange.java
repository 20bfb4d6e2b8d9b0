package io.muster.gateway.kafka.api.configs;

import io.muster.core.state.GroupConfigs;
import io.muster.gateway.kafka.api.configs.ConfigAlteration.Entry;
import io.muster.gateway.kafka.api.configs.ConfigAlteration.Resource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The requested changes to one group's configs.
 *
 * @param own changes of configs that Muster keeps: the new value, or empty to remove the config
 * @param hasUpstreams whether the request also names configs that the upstream brokers keep, such as those of share groups
 * @param refusal why the whole change is refused; empty if Muster accepts it
 */
record GroupConfigChange(
        String groupId, SortedMap<String, Optional<String>> own, boolean hasUpstreams, Optional<Refusal> refusal) {
    /** An error as Kafka answers it. */
    record Refusal(short errorCode, @Nullable String message) {}

    /** One change for each group resource, after Kafka's checks that precede the validation of values. */
    static List<GroupConfigChange> allOf(ConfigAlteration request) {
        List<Resource> groups = request.resources().stream()
                .filter(resource -> resource.type() == GroupConfigOwners.GROUP)
                .toList();
        Map<String, Long> counts =
                groups.stream().collect(Collectors.groupingBy(Resource::name, Collectors.counting()));
        return groups.stream()
                .map(group -> problem(group, counts.getOrDefault(group.name(), 0L))
                        .map(message -> refused(group, Errors.INVALID_REQUEST, message))
                        .orElseGet(() -> of(group, request.isLegacy())))
                .toList();
    }

    private static Optional<String> problem(Resource group, long occurrences) {
        if (occurrences > 1) {
            return Optional.of("Each resource must appear at most once.");
        }
        Set<String> seen = new HashSet<>();
        if (!group.configs().stream().map(Entry::name).allMatch(seen::add)) {
            return Optional.of("Error due to duplicate config keys");
        }
        List<String> withoutValue = group.configs().stream()
                .filter(config -> config.value() == null && config.operation() != OpType.DELETE)
                .map(Entry::name)
                .toList();
        if (!withoutValue.isEmpty()) {
            return Optional.of("Null value not supported for : " + String.join(",", withoutValue));
        }
        return group.name().isEmpty() ? Optional.of("Default group resources are not allowed.") : Optional.empty();
    }

    /** As in Kafka, APPEND and SUBTRACT are refused for group configs, and an unknown operation is an UNKNOWN_SERVER_ERROR. */
    private static GroupConfigChange of(Resource group, boolean replacesAll) {
        SortedMap<String, Optional<String>> values = new TreeMap<>();
        if (replacesAll) {
            GroupConfigs.all().forEach(name -> values.put(name, Optional.empty()));
        }
        List<Entry> own = group.configs().stream()
                .filter(config -> GroupConfigs.isKept(config.name()))
                .toList();
        for (Entry config : own) {
            OpType operation = config.operation();
            if (operation == null) {
                return refused(group, Errors.UNKNOWN_SERVER_ERROR, null);
            }
            if (operation == OpType.APPEND || operation == OpType.SUBTRACT) {
                String message = "Can't " + operation + " to key " + config.name() + " because its type is not LIST.";
                return refused(group, Errors.INVALID_CONFIG, message);
            }
            values.put(config.name(), Optional.ofNullable(operation == OpType.DELETE ? null : config.value()));
        }
        return new GroupConfigChange(
                group.name(), values, own.size() < group.configs().size(), Optional.empty());
    }

    private static GroupConfigChange refused(Resource group, Errors error, @Nullable String message) {
        return new GroupConfigChange(
                group.name(), new TreeMap<>(), false, Optional.of(new Refusal(error.code(), message)));
    }

    GroupConfigChange withRefusal(Optional<Refusal> next) {
        return new GroupConfigChange(groupId, own, hasUpstreams, next);
    }
}
