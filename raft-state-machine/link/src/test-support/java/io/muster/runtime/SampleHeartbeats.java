package io.muster.runtime;

import io.muster.core.collection.Partitions;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberHeartbeat.Sender;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.ClassicSubscription;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.topology.Topology;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The heartbeats that the tests of a shard's leader send. */
public final class SampleHeartbeats {
    private SampleHeartbeats() {}

    public static ConsumerHeartbeat join(String groupId, String memberId) {
        return heartbeat(groupId, memberId, 0, List.of("orders"), Partitions.none());
    }

    static ClassicCommand.Join classicJoin(String groupId, String memberId, ClientInfo client, String principal) {
        var profile = new ClassicProfile(45_000, List.of("range"), 3);
        return new ClassicCommand.Join(
                new ClassicCommand.Sender(groupId, memberId, null),
                true,
                false,
                client,
                ClassicCommand.CONSUMER_PROTOCOL,
                new ClassicSubscription(profile, 60_000, List.of("orders"), null, Partitions.none(), principal));
    }

    /** A join with a subscription to as many topics. */
    static ConsumerHeartbeat join(String groupId, String memberId, int topics) {
        List<String> names =
                IntStream.range(0, topics).mapToObj(number -> "topic-" + number).toList();
        return heartbeat(groupId, memberId, 0, names, Partitions.none());
    }

    /** A heartbeat of a Streams member that reads one topic and owns no tasks. */
    public static StreamsHeartbeat streams(String groupId, String memberId, int epoch, String topic) {
        Topology.Subtopology subtopology =
                new Topology.Subtopology("0", List.of(topic), List.of(), List.of(), List.of(), List.of(), List.of());
        return new StreamsHeartbeat(
                new Sender(groupId, memberId, epoch, null, null, 30_000, new ClientInfo("bench", "/127.0.0.1"), 1),
                0,
                epoch == MemberHeartbeat.JOIN_EPOCH ? new Topology(0, List.of(subtopology)) : null,
                new StreamsHeartbeat.OwnedTasks(Partitions.none(), Partitions.none(), Partitions.none()),
                new StreamsHeartbeat.ProcessDetails(memberId, null, null),
                StreamsHeartbeat.OffsetReport.UNCHANGED,
                false);
    }

    public static ConsumerHeartbeat beat(String groupId, String memberId, int epoch) {
        return heartbeat(groupId, memberId, epoch, null, null);
    }

    /** A heartbeat that confirms these partitions. */
    static ConsumerHeartbeat owning(String groupId, String memberId, int epoch, Partitions<UUID> partitions) {
        return heartbeat(groupId, memberId, epoch, null, partitions);
    }

    /** The same heartbeat from a static member. */
    public static MemberHeartbeat ofInstance(MemberHeartbeat heartbeat, String instanceId) {
        return heartbeat.withSender(new Sender(
                heartbeat.groupId(),
                heartbeat.memberId(),
                heartbeat.memberEpoch(),
                instanceId,
                null,
                30_000,
                heartbeat.client(),
                1));
    }

    private static ConsumerHeartbeat heartbeat(
            String groupId,
            String memberId,
            int epoch,
            @Nullable List<String> topics,
            @Nullable Partitions<UUID> partitions) {
        return new ConsumerHeartbeat(
                new Sender(
                        groupId,
                        memberId,
                        epoch,
                        null,
                        null,
                        topics == null ? -1 : 30_000,
                        new ClientInfo("bench", "/127.0.0.1"),
                        1),
                topics,
                null,
                null,
                partitions);
    }
}
