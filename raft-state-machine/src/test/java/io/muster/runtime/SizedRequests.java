package io.muster.runtime;

import io.muster.core.collection.Partitions;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.MemberHeartbeat.Sender;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsHeartbeat.OffsetReport;
import io.muster.core.message.StreamsHeartbeat.OwnedTasks;
import io.muster.core.message.StreamsHeartbeat.ProcessDetails;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.topology.Topology;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Requests that add a chosen amount of state. Like decoded ones, they share no strings. */
final class SizedRequests {
    private SizedRequests() {}

    static List<String> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
    }

    /** Joins at epoch 0, and changes the subscription otherwise. */
    static ConsumerHeartbeat subscribe(String groupId, String memberId, int epoch, List<String> topics) {
        return new ConsumerHeartbeat(
                sender(groupId, memberId, epoch), topics, null, null, epoch == 0 ? Partitions.none() : null);
    }

    /** A Streams join whose subtopologies each read a topic and have a changelog with these configs. */
    static StreamsHeartbeat streamsJoin(
            String groupId, String memberId, int subtopologies, int configs, int valueLength) {
        List<Topology.Subtopology> parts = IntStream.range(0, subtopologies)
                .mapToObj(number -> {
                    TreeMap<String, String> values = new TreeMap<>();
                    names("key-", configs).forEach(key -> values.put(key, "v".repeat(valueLength)));
                    return new Topology.Subtopology(
                            Integer.toString(number),
                            List.of("source-" + number),
                            List.of(),
                            List.of(new Topology.InternalTopic(
                                    groupId + "-store-" + number + "-changelog", 0, 0, values)),
                            List.of(),
                            List.of(),
                            List.of());
                })
                .toList();
        return new StreamsHeartbeat(
                sender(groupId, memberId, 0),
                0,
                new Topology(0, parts),
                new OwnedTasks(Partitions.none(), Partitions.none(), Partitions.none()),
                new ProcessDetails("process-of-" + memberId, null, null),
                OffsetReport.UNCHANGED,
                false);
    }

    /** A Streams member reports offsets of this many tasks. */
    static StreamsHeartbeat offsets(String groupId, String memberId, int epoch, int tasks) {
        List<TaskOffset> offsets = IntStream.range(0, tasks)
                .mapToObj(task -> new TaskOffset(Integer.toString(0), task, 1_000L + task))
                .toList();
        return new StreamsHeartbeat(
                sender(groupId, memberId, epoch).unchanged(),
                0,
                null,
                OwnedTasks.UNCHANGED,
                ProcessDetails.UNCHANGED,
                new OffsetReport(offsets, null),
                false);
    }

    static CommitCommand.Admit commit(String groupId, String memberId, int epoch, String topic, int partitions) {
        return new CommitCommand.Admit(
                groupId,
                "admission-of-" + memberId + "-for-" + partitions,
                MemberRequest.Connection.justOpened("connection-of-" + memberId),
                new CommitCommand.Committer(memberId, "", epoch),
                CommitCommand.Kind.PLAIN,
                9,
                IntStream.range(0, partitions)
                        .mapToObj(partition -> new CommitCommand.TopicPartition(topic, partition))
                        .collect(Collectors.toSet()));
    }

    private static Sender sender(String groupId, String memberId, int epoch) {
        ClientInfo client = new ClientInfo("consumer-" + groupId + "-1", "/127.0.0.1");
        return new Sender(groupId, memberId, epoch, null, null, 30_000, client, 1);
    }
}
