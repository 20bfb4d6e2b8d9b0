package io.muster.core.streams;

import static io.muster.core.group.HeartbeatValidation.unless;

import io.muster.core.collection.Partitions;
import io.muster.core.group.HeartbeatValidation;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsHeartbeat.OwnedTasks;
import io.muster.core.message.StreamsLimits;
import io.muster.core.topology.Topologies;
import io.muster.core.topology.TopologyValidation;
import io.muster.core.value.topology.Topology;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Validates a heartbeat's own fields, in the same order as Kafka. */
final class StreamsHeartbeatValidation {
    private StreamsHeartbeatValidation() {}

    /** @param accepted the group's topologies, which need no second check when each member brings them again */
    static Optional<Refused> refusal(StreamsHeartbeat heartbeat, Topologies accepted) {
        Optional<Topology> unchecked =
                Optional.ofNullable(heartbeat.topology()).filter(sent -> !accepted.contains(sent));
        return StreamsLimits.refusal(heartbeat)
                .or(() -> unchecked.flatMap(TopologyValidation::namesRefusal))
                .or(() -> HeartbeatValidation.emptyStrings(heartbeat, true))
                .or(() -> HeartbeatValidation.longStrings(heartbeat))
                .or(() -> epoch(heartbeat, unchecked))
                .or(() -> tasks(heartbeat.tasks()))
                .or(() -> unless(
                        heartbeat.joins() || heartbeat.topology() == null,
                        "Topology can only be provided when (re-)joining."));
    }

    private static Optional<Refused> epoch(StreamsHeartbeat heartbeat, Optional<Topology> unchecked) {
        return HeartbeatValidation.epoch(
                heartbeat,
                () -> join(heartbeat, unchecked),
                "MemberEpoch is " + heartbeat.memberEpoch() + ", but must be greater than or equal to -2.");
    }

    private static Optional<Refused> join(StreamsHeartbeat heartbeat, Optional<Topology> unchecked) {
        OwnedTasks tasks = heartbeat.tasks();
        Topology topology = heartbeat.topology();
        return unless(isNone(tasks.active()), "ActiveTasks must be empty when (re-)joining.")
                .or(() -> unless(isNone(tasks.standby()), "StandbyTasks must be empty when (re-)joining."))
                .or(() -> unless(isNone(tasks.warmup()), "WarmupTasks must be empty when (re-)joining."))
                .or(() -> unless(topology != null, "Topology must be non-null when (re-)joining."))
                .or(() -> unchecked.flatMap(TopologyValidation::countRefusal))
                .or(() -> unchecked.flatMap(TopologyValidation::ambiguityRefusal));
    }

    private static Optional<Refused> tasks(OwnedTasks tasks) {
        boolean allOrNone = tasks.known().isPresent() || tasks.equals(OwnedTasks.UNCHANGED);
        return unless(allOrNone, "If one task-type is non-null, all must be non-null.");
    }

    private static boolean isNone(@Nullable Partitions<String> tasks) {
        return tasks != null && tasks.isEmpty();
    }
}
