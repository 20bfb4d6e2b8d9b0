package io.muster.cluster.simulation.clients;

import io.muster.cluster.simulation.SimulatedCluster;
import io.muster.cluster.simulation.checks.Checks;
import io.muster.core.message.ConsumerHeartbeat;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/** An application that sends one kind of request in a loop. */
public enum Neighbour {
    /** Each connection has a group, and commits four times a second. */
    COMMITS(16),
    /** Describes all groups. */
    DESCRIBES(2),
    /** Joins a group that nobody has used before, and leaves it at once. */
    JOINS(32);

    private static final long COMMIT_MILLIS = 260;

    private final int connections;

    Neighbour(int connections) {
        this.connections = connections;
    }

    /** Begins a loop that lasts this long. */
    public void start(SimulatedCluster cluster, List<String> groupIds, long millis) {
        long end = cluster.time().now() + millis;
        BooleanSupplier goesOn = () -> cluster.time().now() < end;
        for (int i = 0; i < connections; i++) {
            String id = Checks.label(this) + "-" + i;
            switch (this) {
                case COMMITS -> {
                    TimedConsumer consumer = new TimedConsumer(id, id, COMMIT_MILLIS, cluster);
                    consumer.start();
                    cluster.time().after(millis, consumer::stopCommitting);
                }
                case DESCRIBES -> describe(new ClientChannel(cluster, id, 0), groupIds, goesOn);
                case JOINS -> joinAndLeave(new ClientChannel(cluster, id, 0), id, 0, goesOn);
            }
        }
    }

    private static void describe(ClientChannel channel, List<String> groupIds, BooleanSupplier goesOn) {
        if (goesOn.getAsBoolean()) {
            channel.send(
                    new ConsumerGroupDescribeRequestData().setGroupIds(groupIds),
                    ApiMessage.class,
                    described -> describe(channel, groupIds, goesOn));
        }
    }

    private static void joinAndLeave(ClientChannel channel, String prefix, int round, BooleanSupplier goesOn) {
        if (!goesOn.getAsBoolean()) {
            return;
        }
        String id = prefix + "-" + round;
        ConsumerGroupHeartbeatRequestData leave = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(id)
                .setMemberId(id)
                .setMemberEpoch(ConsumerHeartbeat.LEAVE_EPOCH);
        channel.send(
                TimedConsumer.join(id, id),
                ApiMessage.class,
                joined -> channel.send(
                        leave, ApiMessage.class, left -> joinAndLeave(channel, prefix, round + 1, goesOn)));
    }
}
