package io.muster.core.consumer;

import static io.muster.core.group.HeartbeatValidation.unless;

import io.muster.core.assignor.partition.PartitionAssignors;
import io.muster.core.group.HeartbeatValidation;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.GroupDraft;
import io.muster.core.value.GroupError;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Validates a heartbeat's own fields, in the same order as Kafka. */
final class ConsumerHeartbeatValidation {
    private ConsumerHeartbeatValidation() {}

    static Optional<Refused> refusal(GroupDraft draft, ConsumerHeartbeat heartbeat) {
        boolean memberIdNeeded = heartbeat.apiVersion() >= 1 || !heartbeat.joins();
        return HeartbeatValidation.emptyStrings(heartbeat, memberIdNeeded)
                .or(() -> HeartbeatValidation.longStrings(heartbeat))
                .or(() -> HeartbeatValidation.epoch(heartbeat, () -> join(heartbeat), "MemberEpoch is invalid."))
                .or(() -> assignor(draft, heartbeat.serverAssignor()));
    }

    private static Optional<Refused> join(ConsumerHeartbeat heartbeat) {
        boolean subscribes = heartbeat.subscribedTopicNames() != null || heartbeat.subscribedTopicRegex() != null;
        return unless(
                        heartbeat.ownedPartitions() != null
                                && heartbeat.ownedPartitions().isEmpty(),
                        "TopicPartitions must be empty when (re-)joining.")
                .or(() -> unless(
                        subscribes,
                        "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining."));
    }

    /** The error ends a client, so a leader that lacks an assignor does not refuse it to a group whose members have it already. */
    private static Optional<Refused> assignor(GroupDraft draft, @Nullable String name) {
        if (name == null || ConsumerGroup.of(draft).members().votes().byKey().containsKey(name)) {
            return Optional.empty();
        }
        List<String> names = PartitionAssignors.of(draft.context().config()).names();
        return names.contains(name)
                ? Optional.empty()
                : Refused.because(
                        GroupError.UNSUPPORTED_ASSIGNOR,
                        "ServerAssignor " + name + " is not supported. Supported assignors: " + String.join(", ", names)
                                + ".");
    }
}
