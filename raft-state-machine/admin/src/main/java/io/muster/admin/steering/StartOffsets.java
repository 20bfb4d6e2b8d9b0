package io.muster.admin.steering;

import static io.muster.admin.call.CallThreads.await;
import static io.muster.core.value.steering.PartitionOffsets.NONE;

import io.grpc.Context;
import io.muster.admin.call.AdminErrors;
import io.muster.admin.call.CallDeadlines;
import io.muster.admin.call.CallThreads;
import io.muster.admin.call.LocalGroups;
import io.muster.admin.call.UpstreamErrors;
import io.muster.admin.call.WorkLimit;
import io.muster.core.GroupSnapshot;
import io.muster.core.LeaderSnapshot;
import io.muster.core.collection.Partitions;
import io.muster.core.collection.SafeCopies;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.Command;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.state.Group;
import io.muster.core.state.HistoryMessages;
import io.muster.core.value.GroupType;
import io.muster.core.value.steering.CountedTopics;
import io.muster.core.value.steering.OffsetMove;
import io.muster.core.value.steering.PartitionOffsets;
import io.muster.core.value.steering.PartitionScope;
import io.muster.rpc.proto.AdminWire.GroupResponse;
import io.muster.rpc.proto.AdminWire.StartOffset;
import io.muster.rpc.proto.AdminWire.UncommittedPartitions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps an operator's command from losing the records of partitions without a committed offset, whose next owner would apply its
 * {@code auto.offset.reset} again (ADR 23). Commits an offset where all policies agree or the operator has chosen, and reports the rest.
 */
public record StartOffsets(LocalGroups groups, FirstCommits commits, WorkLimit limit) {
    /** An operator must not wait long for brokers that are down. */
    private static final long TIMEOUT_MILLIS = 5_000;

    private static final String START_OFFSET_NEEDED = "START_OFFSET_NEEDED";

    /** Runs {@link #before}, and then submits the command, unless it is a pause that could lose records. */
    public GroupResponse around(Command command, StartOffset choice) {
        UncommittedPartitions report = before(command, choice);
        if (command instanceof OperatorCommand.Pause && choice != StartOffset.START_OFFSET_NONE) {
            GroupSnapshot snapshot = groups.snapshot(command.groupId()).snapshot();
            limit.run(() -> requireNoLoss(snapshot, command, report));
        }
        groups.submit(command);
        return GroupResponse.newBuilder().setUncommitted(report).build();
    }

    /** How long a command waits for one step at the brokers. */
    static long timeoutMillis() {
        return Math.min(TIMEOUT_MILLIS, CallDeadlines.partMillis() / 2);
    }

    /** Does nothing for a command that will be refused. A failure is part of the report. */
    UncommittedPartitions before(Command command, StartOffset choice) {
        if (choice == StartOffset.UNRECOGNIZED) {
            throw AdminErrors.invalid("start_offset", "This release does not know that start offset.");
        }
        // Offsets that come too late for the report still protect records, so the work may outlive a call that goes on
        // to its command.
        Context.CancellableContext work = Context.current().fork().withCancellation();
        try {
            return await(CallThreads.start(work, () -> protect(command, choice)), timeoutMillis());
        } catch (RuntimeException e) {
            if (Context.current().isCancelled()) {
                work.close();
            }
            return UncommittedPartitions.newBuilder()
                    .setFailure(UpstreamErrors.messageOf(e))
                    .build();
        }
    }

    private UncommittedPartitions protect(Command command, StartOffset choice) {
        GroupSnapshot snapshot = groups.snapshotIfLeader(command.groupId())
                .map(LeaderSnapshot::snapshot)
                .orElse(null);
        if (snapshot == null || limit.run(() -> snapshot.dryRun(command) instanceof Response.Refused)) {
            return UncommittedPartitions.getDefaultInstance();
        }
        AffectedPartitions affected = limit.run(() -> new AffectedPartitions(snapshot.group(), command));
        List<PartitionOffsets> all = read(affected);
        List<PartitionOffsets> uncommitted = limit.run(() -> all.stream()
                .filter(each -> each.lacksUsableCommit() && affected.contains(each.topic(), each.partition()))
                .toList());
        return store(affected, choice, addedAmong(snapshot, uncommitted), uncommitted);
    }

    /** Those that start at their beginning. That depends on their topics' earlier partitions, which the command may not have named. */
    private Set<PartitionOffsets> addedAmong(GroupSnapshot snapshot, List<PartitionOffsets> some) {
        CountedTopics counts = snapshot.partitionCounts();
        List<PartitionOffsets> above = some.stream()
                .filter(each -> each.committed() == NONE && counts.isAdded(each.topic(), each.partition()))
                .toList();
        if (above.isEmpty()) {
            return Set.of();
        }
        Map<String, List<Integer>> earlier = new HashMap<>();
        above.forEach(each -> earlier.computeIfAbsent(
                each.topic(),
                topic -> IntStream.range(0, counts.countOf(topic)).boxed().toList()));
        List<PartitionOffsets> read = commits.read(
                snapshot.group().id(),
                BrokerOperation.ReadOffsets.current(PartitionScope.of(Partitions.copyOf(earlier)), true));
        return limit.run(() -> SafeCopies.setOf(counts.unstartedAmong(
                Stream.concat(read.stream(), above.stream()).toList())));
    }

    /** Kafka Streams starts at the oldest record by default, so only a pause of consumers is refused. */
    private static UncommittedPartitions requireNoLoss(
            GroupSnapshot snapshot, Command pause, UncommittedPartitions report) {
        AffectedPartitions affected = new AffectedPartitions(snapshot.group(), pause);
        List<String> atRisk = report.getAtRiskList().stream()
                .filter(each -> affected.pausedSinceMillis(each.getTopic(), each.getPartition())
                        .isEmpty())
                .map(each -> each.getTopic() + "-" + each.getPartition())
                .toList();
        String failure = report.getFailure().replaceFirst("\\.$", "");
        boolean isUnchecked = !failure.isEmpty() && report.getAtRiskCount() == 0;
        if ((atRisk.isEmpty() && !isUnchecked)
                || !snapshot.group().is(GroupType.CONSUMER)
                || snapshot.startPolicy().coversAll()) {
            return report;
        }
        String remedy = failure.isEmpty()
                ? "Add --uncommitted latest or --uncommitted earliest, to match the application's auto.offset.reset."
                : "Muster cannot commit one: " + failure + ".";
        String why = isUnchecked
                ? "Muster cannot check the group's offsets: " + failure
                        + ". A partition without one could miss what is written during the pause."
                : "The group has no usable offset for " + HistoryMessages.abbreviated(atRisk)
                        + ", so it could miss what is written during the pause. " + remedy;
        throw AdminErrors.refusal(
                START_OFFSET_NEEDED, "Nothing was paused. " + why + " To pause anyway, add --uncommitted none.");
    }

    /** An empty group's partitions are those that the operator has named, so they must be checked. */
    private List<PartitionOffsets> read(AffectedPartitions affected) {
        Group group = affected.group();
        PartitionScope scope = limit.run(affected::toRead);
        if (scope.isEmpty()) {
            return List.of();
        }
        BrokerOperation.ReadOffsets read =
                BrokerOperation.ReadOffsets.current(scope, !group.typed().isEmpty());
        try {
            return commits.read(group.id(), read);
        } catch (IllegalStateException _) {
            // The second try is for a gateway that has gone meanwhile.
            return commits.read(group.id(), read);
        }
    }

    /** @param added these start at their beginning, whatever the choice. The leader sees to it if their logs cannot be read now */
    private UncommittedPartitions store(
            AffectedPartitions affected,
            StartOffset choice,
            Set<PartitionOffsets> added,
            List<PartitionOffsets> uncommitted) {
        Map<TopicPartition, Long> wanted = limit.run(() -> wanted(affected, choice, added, uncommitted));
        List<OffsetMove> stored;
        try {
            stored = commits.commit(affected.group().id(), wanted);
        } catch (RuntimeException e) {
            return limit.run(() -> report(affected, List.of(), uncommitted))
                    .setFailure(UpstreamErrors.messageOf(e))
                    .build();
        }
        List<PartitionOffsets> atRisk = uncommitted.stream()
                .filter(each -> !wanted.containsKey(keyOf(each)) && !added.contains(each))
                .toList();
        return limit.run(() -> report(affected, stored, atRisk)).build();
    }

    private static Map<TopicPartition, Long> wanted(
            AffectedPartitions affected,
            StartOffset choice,
            Set<PartitionOffsets> added,
            List<PartitionOffsets> uncommitted) {
        Map<TopicPartition, Long> wanted = new HashMap<>();
        for (PartitionOffsets each : uncommitted) {
            long offset = offsetFor(
                    each,
                    added.contains(each) ? StartOffset.START_OFFSET_EARLIEST : choice,
                    affected.pausedSinceMillis(each.topic(), each.partition()).isPresent());
            if (offset != NONE) {
                wanted.put(keyOf(each), offset);
            }
        }
        return wanted;
    }

    /** The end of a partition that is paused already lies after the records that were written in the pause. */
    private static long offsetFor(PartitionOffsets partition, StartOffset choice, boolean isPaused) {
        if (choice == StartOffset.START_OFFSET_NONE) {
            return NONE;
        }
        if (partition.earliest() == partition.end() || choice == StartOffset.START_OFFSET_EARLIEST) {
            return partition.earliest();
        }
        // The records of open transactions are still to come.
        return choice == StartOffset.START_OFFSET_LATEST && !isPaused ? partition.lastStable() : NONE;
    }

    private static UncommittedPartitions.Builder report(
            AffectedPartitions affected, List<OffsetMove> stored, List<PartitionOffsets> atRisk) {
        UncommittedPartitions.Builder report = UncommittedPartitions.newBuilder();
        stored.forEach(move -> report.addStoredBuilder()
                .setTopic(move.topic())
                .setPartition(move.partition())
                .setOffset(move.to()));
        for (PartitionOffsets each : atRisk) {
            UncommittedPartitions.Partition.Builder partition = atRisk(each);
            if (each.committed() == NONE) {
                affected.pausedSinceMillis(each.topic(), each.partition()).ifPresent(partition::setPausedSinceMillis);
            }
            report.addAtRisk(partition);
            if (each.end() == NONE) {
                report.setFailure("the log of " + each.topic() + "-" + each.partition() + " cannot be read");
            }
        }
        return report;
    }

    /** Those that lack an offset, and get none from the leader. If the brokers do not say which those are, it names all. */
    List<UncommittedPartitions.Partition> atRiskAmong(GroupSnapshot snapshot, List<PartitionOffsets> partitions) {
        Set<PartitionOffsets> added = addedIfKnown(snapshot, partitions);
        return partitions.stream()
                .filter(each -> each.lacksUsableCommit() && !added.contains(each))
                .map(each -> atRisk(each).build())
                .toList();
    }

    private Set<PartitionOffsets> addedIfKnown(GroupSnapshot snapshot, List<PartitionOffsets> partitions) {
        try {
            return addedAmong(snapshot, partitions);
        } catch (RuntimeException _) {
            return Set.of();
        }
    }

    /** After an expired commit, all records that are left are new to the group. */
    private static UncommittedPartitions.Partition.Builder atRisk(PartitionOffsets offsets) {
        return UncommittedPartitions.Partition.newBuilder()
                .setTopic(offsets.topic())
                .setPartition(offsets.partition())
                .setOffset(offsets.committed() == NONE ? offsets.lastStable() : NONE);
    }

    private static TopicPartition keyOf(PartitionOffsets offsets) {
        return new TopicPartition(offsets.topic(), offsets.partition());
    }
}
