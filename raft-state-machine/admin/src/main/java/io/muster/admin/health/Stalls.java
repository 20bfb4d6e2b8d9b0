package io.muster.admin.health;

import io.muster.core.message.Command;
import io.muster.core.state.Group;
import io.muster.rpc.proto.AdminWire.GroupLagResponse;
import java.util.Optional;
import java.util.function.Consumer;

/** What one leader's samples show of a consumer group's stalls. Only {@link #liveness} may be called from another thread than the sampler's. */
final class Stalls {
    private final StallWatch partitions = new StallWatch();
    private final SuspectWatch members = new SuspectWatch();
    private volatile Optional<Liveness> liveness = Optional.empty();

    void onSample(GroupReading reading, GroupLagResponse lag, Consumer<Command> shard) {
        if (reading.owners().isStreams()) {
            liveness = Optional.empty();
            return;
        }
        // A group that has returned to the brokers may still be in Muster, without members.
        Group group = reading.owners().isAtBrokers()
                ? Group.absent(reading.groupId())
                : reading.snapshot().group();
        StallWatch.Result found = partitions.onSample(lag, group.repairs());
        RepairCommands commands = new RepairCommands(group, lag);
        commands.of(found.stalls()).forEach(shard);
        liveness = Optional.of(new Liveness(members.onSample(group.id(), reading.owners(), lag, found, commands)));
    }

    Optional<Liveness> liveness() {
        return liveness;
    }
}
