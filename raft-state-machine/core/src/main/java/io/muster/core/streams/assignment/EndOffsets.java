package io.muster.core.streams.assignment;

import io.muster.core.collection.Partitions;
import io.muster.core.collection.PersistentMap;
import io.muster.core.message.StreamsCommand.EndOffsetsRead;
import io.muster.core.message.StreamsCommand.PartitionEnd;
import io.muster.core.state.CachedDerivation;
import io.muster.core.state.DecisionClock;
import io.muster.core.state.EndOffsetReading;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.LeaderMemory;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMembers;
import io.muster.core.streams.topology.TopologyReadiness;
import io.muster.core.topology.ConfiguredTopology;
import io.muster.core.value.Backoff;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.TaskId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Asks a gateway for the changelog end offsets of dormant state, which clients do not report (KIP-1071). Each group has at most one
 * request in flight, with back-off after failures. Nothing waits for the answer; until it arrives, the state counts as not caught up.
 */
public final class EndOffsets {
    /** How long a gateway may take to answer, in milliseconds. */
    static final long READ_TIMEOUT_MILLIS = 15_000;

    private static final Backoff BACKOFF = new Backoff(1_000, 60_000);

    private static final CachedDerivation<StreamsGroup, Partitions<String>> CHANGELOGS =
            new CachedDerivation<>((draft, group) -> changelogs(draft));

    private EndOffsets() {}

    /** The changelog partitions whose end offsets the heartbeat's gateway should read now. Records the request. */
    public static Partitions<String> request(GroupDraft draft) {
        if (!StreamsTargetAssignments.followsLag(draft)) {
            return Partitions.none();
        }
        DecisionClock clock = draft.clock();
        EndOffsetReading reading = reading(draft);
        boolean asked = reading.askedAtMillis() != LeaderMemory.NEVER;
        if (asked && clock.isBefore(reading.askedAtMillis() + READ_TIMEOUT_MILLIS)) {
            return Partitions.none();
        }
        if (asked) {
            reading = failed(reading, clock.nowMillis());
            remember(draft, reading);
        }
        boolean fresh = reading.readAtMillis() != LeaderMemory.NEVER
                && clock.isBefore(reading.readAtMillis() + intervalMillis(draft));
        if (clock.isBefore(reading.notBeforeMillis()) || (fresh && !reading.stale())) {
            return Partitions.none();
        }
        Partitions<String> changelogs = CHANGELOGS.of(draft, StreamsGroup.of(draft));
        if (!changelogs.isEmpty()) {
            remember(draft, reading.askedAt(clock.nowMillis()));
        }
        return changelogs;
    }

    /** Schedules another read because a member's offsets changed. */
    static void readAgain(GroupDraft draft) {
        if (!reading(draft).stale()) {
            remember(draft, reading(draft).toBeReadAgain());
        }
    }

    /** Applies a gateway's result. Raises the group epoch if newly caught-up copies would move a task. */
    public static void onRead(GroupDraft draft, EndOffsetsRead command) {
        if (StreamsGroup.of(draft).isEmpty()) {
            return;
        }
        Map<Integer, List<TaskOffset>> ends = new TreeMap<>();
        boolean all = sum(draft, command.ends(), ends);
        long now = draft.clock().nowMillis();
        Map<Integer, Collection<TaskId>> affected = new TreeMap<>();
        StreamsGroup.of(draft)
                .members()
                .reported()
                .forEach((epoch, reported) ->
                        affected.put(epoch, reported.withoutEnd().keys()));
        TaskOffsets.reassessAfter(draft, Set.of(), affected, () -> {
            EndOffsetReading reading = reading(draft).readAt(now, ends);
            remember(draft, all ? reading : failed(reading, now));
        });
    }

    /** The recently read end offsets, summed by task, for each topology epoch. */
    static Map<Integer, List<TaskOffset>> known(GroupDraft draft) {
        EndOffsetReading reading = reading(draft);
        long keptMillis = 2 * intervalMillis(draft) + READ_TIMEOUT_MILLIS;
        return draft.clock().isBefore(reading.readAtMillis() + keptMillis) ? reading.ends() : Map.of();
    }

    /**
     * @param sums receives the sum for each task whose end offsets were all read, by topology epoch and in the order of the tasks
     * @return whether every requested task was complete
     */
    private static boolean sum(GroupDraft draft, List<PartitionEnd> ends, Map<Integer, List<TaskOffset>> sums) {
        Map<String, Map<Integer, Long>> byTopic = new HashMap<>();
        ends.forEach(end ->
                byTopic.computeIfAbsent(end.topic(), topic -> new HashMap<>()).put(end.partition(), end.offset()));
        boolean all = true;
        for (DormantTasks some : dormantTasks(draft)) {
            List<Map<Integer, Long>> changelogs = some.changelogs().stream()
                    .map(topic -> byTopic.getOrDefault(topic, Map.of()))
                    .toList();
            List<TaskOffset> ofEpoch = sums.computeIfAbsent(some.topologyEpoch(), epoch -> new ArrayList<>());
            for (int partition : some.partitions()) {
                OptionalLong sum = sum(changelogs, partition);
                sum.ifPresent(end -> ofEpoch.add(new TaskOffset(some.subtopologyId(), partition, end)));
                all &= sum.isPresent();
            }
        }
        return all;
    }

    private static OptionalLong sum(List<Map<Integer, Long>> changelogs, int partition) {
        long sum = 0;
        for (Map<Integer, Long> ends : changelogs) {
            Long end = ends.get(partition);
            if (end == null) {
                return OptionalLong.empty();
            }
            sum += end;
        }
        return OptionalLong.of(sum);
    }

    private static Partitions<String> changelogs(GroupDraft draft) {
        Map<String, List<Integer>> partitions = new HashMap<>();
        for (DormantTasks some : dormantTasks(draft)) {
            some.changelogs()
                    .forEach(topic -> partitions
                            .computeIfAbsent(topic, name -> new ArrayList<>())
                            .addAll(some.partitions()));
        }
        return Partitions.copyOf(partitions);
    }

    /** Tasks with state on a member that does not run them, and with no reported end offset. */
    private record DormantTasks(
            int topologyEpoch, String subtopologyId, List<String> changelogs, List<Integer> partitions) {}

    /** In the order of their ids, for each topology that tasks are assigned from. */
    private static List<DormantTasks> dormantTasks(GroupDraft draft) {
        StreamsMembers members = StreamsGroup.of(draft).members();
        List<DormantTasks> dormant = new ArrayList<>();
        for (ConfiguredTopology configured :
                AssignorInput.readyTopologies(draft, TopologyReadiness.of(draft).inForce())) {
            Topology topology = configured.topology();
            dormantTasks(members, configured)
                    .forEach((id, numbers) ->
                            dormant.add(new DormantTasks(topology.epoch(), id, topology.changelogs(id), numbers)));
        }
        return dormant;
    }

    private static SortedMap<String, List<Integer>> dormantTasks(
            StreamsMembers members, ConfiguredTopology configured) {
        Map<String, Integer> counts = configured.taskCounts();
        TreeMap<String, List<Integer>> tasks = new TreeMap<>();
        members.reported(configured.topology().epoch()).withoutEnd().forEach((task, reports) -> {
            boolean exists = task.partition() >= 0 && task.partition() < counts.getOrDefault(task.subtopologyId(), 0);
            if (exists && isDormant(members, task, reports.offsetsWithoutEnd())) {
                tasks.computeIfAbsent(task.subtopologyId(), id -> new ArrayList<>())
                        .add(task.partition());
            }
        });
        return tasks;
    }

    private static boolean isDormant(StreamsMembers members, TaskId task, PersistentMap<String, Long> reporters) {
        List<String> runners = members.holders().active().find(task).orElse(List.of());
        return reporters.size() > runners.size() || !runners.containsAll(reporters.keys());
    }

    private static EndOffsetReading failed(EndOffsetReading reading, long now) {
        return reading.failed(now + BACKOFF.delayMillis(reading.failures() + 1));
    }

    /** How often members report their offsets. */
    static long intervalMillis(GroupDraft draft) {
        return draft.config(GroupConfigs.STREAMS_TASK_OFFSET_INTERVAL);
    }

    private static EndOffsetReading reading(GroupDraft draft) {
        return draft.memory().streams().reading();
    }

    private static void remember(GroupDraft draft, EndOffsetReading next) {
        draft.remember(draft.memory().withStreams(draft.memory().streams().withReading(next)));
    }
}
