package io.muster.core.consumer;

import static io.muster.core.group.HeartbeatValidation.unless;

import io.muster.core.assignor.partition.PartitionAssignors;
import io.muster.core.group.HeartbeatValidation;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.Response.Refused;
import io.muster.core.value.GroupError;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Validates a heartbeat's own fields, in the same order as Kafka. */
final class ConsumerHeartbeatValidation {
    private ConsumerHeartbeatValidation() {}

    static Optional<Refused> refusal(ConsumerHeartbeat heartbeat) {
        boolean memberIdNeeded = heartbeat.apiVersion() >= 1 || !heartbeat.joins();
        return HeartbeatValidation.emptyStrings(heartbeat, memberIdNeeded)
                .or(() -> HeartbeatValidation.longStrings(heartbeat))
                .or(() -> HeartbeatValidation.epoch(heartbeat, () -> join(heartbeat), "MemberEpoch is invalid."))
                .or(() -> assignor(heartbeat.serverAssignor()));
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

    /** Uses Kafka's message, which lists only Kafka's own assignors. The documentation lists all of them. */
    private static Optional<Refused> assignor(@Nullable String name) {
        if (name == null || PartitionAssignors.find(name).isPresent()) {
            return Optional.empty();
        }
        return Refused.because(
                GroupError.UNSUPPORTED_ASSIGNOR,
                "ServerAssignor " + name + " is not supported. Supported assignors: uniform, range.");
    }
}
