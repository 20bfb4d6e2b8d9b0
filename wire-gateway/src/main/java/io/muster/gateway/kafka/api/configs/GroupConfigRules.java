package io.muster.gateway.kafka.api.configs;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;

/** Kafka's checks of a group config change that precede the validation of values. */
final class GroupConfigRules {
    private GroupConfigRules() {}

    /** Why the request is invalid; empty if it is valid. */
    static Optional<GroupConfigChange> refusal(String groupId, List<String> names, List<String> withoutValue) {
        Set<String> seen = new HashSet<>();
        if (!names.stream().allMatch(seen::add)) {
            return refused(groupId, "Error due to duplicate config keys");
        }
        if (!withoutValue.isEmpty()) {
            return refused(groupId, "Null value not supported for : " + String.join(",", withoutValue));
        }
        return groupId.isEmpty() ? refused(groupId, "Default group resources are not allowed.") : Optional.empty();
    }

    /** Refuses every change of a group that the request names more than once. */
    static List<GroupConfigChange> refusingDuplicates(List<GroupConfigChange> changes) {
        Map<String, Long> counts =
                changes.stream().collect(Collectors.groupingBy(GroupConfigChange::groupId, Collectors.counting()));
        return changes.stream()
                .map(change -> counts.getOrDefault(change.groupId(), 0L) > 1
                        ? GroupConfigChange.refused(
                                change.groupId(),
                                Errors.INVALID_REQUEST.code(),
                                "Each resource must appear at most once.")
                        : change)
                .toList();
    }

    private static Optional<GroupConfigChange> refused(String groupId, String message) {
        return Optional.of(GroupConfigChange.refused(groupId, Errors.INVALID_REQUEST.code(), message));
    }
}
