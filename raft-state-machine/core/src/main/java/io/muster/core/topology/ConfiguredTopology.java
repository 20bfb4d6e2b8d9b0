package io.muster.core.topology;

import io.muster.core.limit.RefusalCause;
import io.muster.core.limit.RefusalReason;
import io.muster.core.message.Response.StreamsStatus;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.InternalTopic;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A topology, checked against the existing topics.
 *
 * @param topology the topology; with the partition counts of its internal topics if they could be computed
 * @param taskCounts number of tasks by subtopology id; empty unless the group is ready
 * @param problem why the group is not ready; empty if it is ready or topic metadata is missing
 * @param missing internal topics that are known to be absent, by name, with final partition counts
 * @param structuralError why the topology can never be configured; empty if it can, or if another problem comes first
 * @param exceeded the limit on tasks that the problem is about, if it is about one
 */
public record ConfiguredTopology(
        Topology topology,
        SortedMap<String, Integer> taskCounts,
        Optional<StreamsStatus> problem,
        SortedMap<String, InternalTopic> missing,
        Optional<String> structuralError,
        RefusalCause exceeded) {
    public ConfiguredTopology {
        taskCounts = Collections.unmodifiableSortedMap(new TreeMap<>(taskCounts));
        missing = Collections.unmodifiableSortedMap(new TreeMap<>(missing));
    }

    ConfiguredTopology(
            Topology topology,
            SortedMap<String, Integer> taskCounts,
            Optional<StreamsStatus> problem,
            SortedMap<String, InternalTopic> missing,
            Optional<String> structuralError) {
        this(topology, taskCounts, problem, missing, structuralError, RefusalCause.Other.NONE);
    }

    static ConfiguredTopology tooLarge(Topology topology, RefusalReason excess) {
        StreamsStatus problem = new StreamsStatus(StreamsStatus.Code.INCORRECTLY_PARTITIONED_TOPICS, excess.message());
        return new ConfiguredTopology(
                topology, new TreeMap<>(), Optional.of(problem), new TreeMap<>(), Optional.empty(), excess.cause());
    }

    static ConfiguredTopology ready(Topology topology, SortedMap<String, Integer> taskCounts) {
        return new ConfiguredTopology(topology, taskCounts, Optional.empty(), new TreeMap<>(), Optional.empty());
    }

    /** Not ready, though nothing is known to be wrong: some topics are unknown. */
    public static ConfiguredTopology undecided(Topology topology) {
        return new ConfiguredTopology(topology, new TreeMap<>(), Optional.empty(), new TreeMap<>(), Optional.empty());
    }

    static ConfiguredTopology notReady(Topology topology, StreamsStatus.Code code, String detail) {
        return new ConfiguredTopology(
                topology,
                new TreeMap<>(),
                Optional.of(new StreamsStatus(code, detail)),
                new TreeMap<>(),
                Optional.empty());
    }

    /** Can never be ready, whatever topics there are. */
    static ConfiguredTopology invalid(Topology topology) {
        return new ConfiguredTopology(
                topology,
                new TreeMap<>(),
                Optional.empty(),
                new TreeMap<>(),
                Optional.of(TopologyValidation.structuralError(topology).orElseThrow()));
    }

    /** Describes why the topology is not ready; empty if no reason is known. */
    public Optional<String> whyNotReady() {
        return problem.map(StreamsStatus::detail).or(() -> structuralError).map(ConfiguredTopology::withoutPeriod);
    }

    private static String withoutPeriod(String sentence) {
        return sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
    }

    public long taskCount() {
        return taskCounts.values().stream().mapToLong(Integer::longValue).sum();
    }

    public boolean isReady() {
        return !taskCounts.isEmpty()
                || (problem.isEmpty() && topology.subtopologies().isEmpty());
    }

    /** The topology's epoch, or -1 if the group is not ready. */
    public int validatedEpoch() {
        return isReady() ? topology.epoch() : -1;
    }
}
