package io.muster.core.message;

import io.muster.core.collection.Partitions;
import io.muster.core.value.GroupType;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.member.Endpoint;
import io.muster.core.value.topology.Topology;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * StreamsGroupHeartbeat (KIP-1071). A null field did not change since the last heartbeat.
 *
 * @param tasks the tasks that the member owns
 */
public record StreamsHeartbeat(
        Sender sender,
        int endpointInformationEpoch,
        @Nullable Topology topology,
        OwnedTasks tasks,
        ProcessDetails process,
        OffsetReport offsets,
        boolean shutdownApplication,
        Delivery delivery)
        implements StreamsCommand, MemberHeartbeat {
    /** The member epoch of an instance that waits for a classic application to leave the group (ADR 15). No group reaches it. */
    public static final int WAITING_EPOCH = 2_000_000_000;

    /** The member's report about its process. */
    public record ProcessDetails(
            @Nullable String processId,
            @Nullable Endpoint userEndpoint,
            @Nullable SortedMap<String, String> clientTags) {
        public static final ProcessDetails UNCHANGED = new ProcessDetails(null, null, null);
    }

    /** The member's changelog offsets and end offsets, summed by task. */
    public record OffsetReport(
            @Nullable List<TaskOffset> offsets, @Nullable List<TaskOffset> endOffsets) {
        public static final OffsetReport UNCHANGED = new OffsetReport(null, null);
    }

    /** A heartbeat as its client sent it. */
    public StreamsHeartbeat(
            Sender sender,
            int endpointInformationEpoch,
            @Nullable Topology topology,
            OwnedTasks tasks,
            ProcessDetails process,
            OffsetReport offsets,
            boolean shutdownApplication) {
        this(sender, endpointInformationEpoch, topology, tasks, process, offsets, shutdownApplication, Delivery.PLAIN);
    }

    @Override
    public GroupType groupType() {
        return GroupType.STREAMS;
    }

    @Override
    public boolean isKeepAlive() {
        return memberEpoch() > 0
                && sender.isUnchanged()
                && topology == null
                && tasks.equals(OwnedTasks.UNCHANGED)
                && process.equals(ProcessDetails.UNCHANGED)
                && offsets.equals(OffsetReport.UNCHANGED)
                && !shutdownApplication;
    }

    @Override
    public StreamsHeartbeat asKeepAlive() {
        return keepAlive(false);
    }

    @Override
    public StreamsHeartbeat asRepeatedKeepAlive() {
        return keepAlive(true);
    }

    @Override
    public StreamsHeartbeat withSender(Sender next) {
        return new StreamsHeartbeat(
                next, endpointInformationEpoch, topology, tasks, process, offsets, shutdownApplication, delivery);
    }

    @Override
    public StreamsHeartbeat withConnection(Connection current) {
        return withDelivery(delivery.on(current));
    }

    @Override
    public StreamsHeartbeat withDelivery(Delivery next) {
        return new StreamsHeartbeat(
                sender, endpointInformationEpoch, topology, tasks, process, offsets, shutdownApplication, next);
    }

    public StreamsHeartbeat withTopology(Topology next) {
        return new StreamsHeartbeat(
                sender, endpointInformationEpoch, next, tasks, process, offsets, shutdownApplication, delivery);
    }

    /** The same heartbeat without its report of task offsets. */
    public StreamsHeartbeat withoutOffsets() {
        return new StreamsHeartbeat(
                sender,
                endpointInformationEpoch,
                topology,
                tasks,
                process,
                OffsetReport.UNCHANGED,
                shutdownApplication,
                delivery);
    }

    private StreamsHeartbeat keepAlive(boolean again) {
        return new StreamsHeartbeat(
                sender.unchanged(),
                endpointInformationEpoch,
                null,
                OwnedTasks.UNCHANGED,
                ProcessDetails.UNCHANGED,
                OffsetReport.UNCHANGED,
                false,
                delivery.asRepeated(again));
    }

    /** The tasks of a member by subtopology id; each list is null if it did not change. */
    public record OwnedTasks(
            @Nullable Partitions<String> active,
            @Nullable Partitions<String> standby,
            @Nullable Partitions<String> warmup) {
        public static final OwnedTasks UNCHANGED = new OwnedTasks(null, null, null);

        /** What the member owns, or empty if it did not say. */
        public Optional<TaskAssignment> known() {
            return active == null || standby == null || warmup == null
                    ? Optional.empty()
                    : Optional.of(new TaskAssignment(active, standby, warmup));
        }
    }
}
