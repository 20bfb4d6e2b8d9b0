package io.muster.core.topology;

import io.muster.core.limit.RefusalReason;
import io.muster.core.message.Response.StreamsStatus;
import io.muster.core.message.Response.StreamsStatus.Code;
import io.muster.core.state.CachedDerivation;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.topic.TopicCatalogue;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Fits a topology to the topics that exist: computes the partition counts of internal topics and the number of tasks, or says
 * what is in the way (KIP-1071, "topology configuration").
 */
public final class TopologyConfiguration {
    private static final int NAMES_IN_SUMMARY = 3;

    private static final CachedDerivation<Topologies, Map<Integer, Outcome>> BY_EPOCH =
            new CachedDerivation<>((draft, topologies) -> {
                Map<Integer, Outcome> outcomes = new TreeMap<>();
                topologies
                        .byEpoch()
                        .forEach((epoch, indexed) -> outcomes.put(epoch, outcome(indexed, KnownTopics.of(draft))));
                return Collections.unmodifiableMap(outcomes);
            });

    private TopologyConfiguration() {}

    /** A configuration without regard to the limits on tasks, and the tasks that it has or would have. */
    private record Fit(ConfiguredTopology configured, TaskVolume volume) {
        Fit(ConfiguredTopology configured) {
            this(configured, TaskVolume.NONE);
        }
    }

    /**
     * A group to which an earlier release assigned more tasks than the limits allow goes on, as long as its topics do not grow.
     *
     * @param ifRunning the configuration for a group that was ready with this topology when its epoch was last raised
     */
    private record Outcome(ConfiguredTopology ifNew, ConfiguredTopology ifRunning) {
        ConfiguredTopology given(int validatedEpoch) {
            return validatedEpoch == ifNew.topology().epoch() ? ifRunning : ifNew;
        }
    }

    /**
     * One of the group's own topologies, configured for the topics that are known now.
     *
     * @param validatedEpoch the topology epoch that the group was ready with when its epoch was last raised
     */
    public static ConfiguredTopology of(GroupDraft draft, Topologies all, Topology topology, int validatedEpoch) {
        return Objects.requireNonNull(BY_EPOCH.of(draft, all).get(topology.epoch()))
                .given(validatedEpoch);
    }

    /** One of the group's own topologies, configured outside of a decision. */
    public static ConfiguredTopology of(IndexedTopology topology, KnownTopics topics, int validatedEpoch) {
        return outcome(topology, topics).given(validatedEpoch);
    }

    /** Configures a topology that no group runs yet. */
    public static ConfiguredTopology configure(Topology topology, KnownTopics topics) {
        return outcome(topology, topics).ifNew();
    }

    private static Outcome outcome(IndexedTopology indexed, KnownTopics topics) {
        return indexed.resolved()
                .problem()
                .map(problem -> ConfiguredTopology.notReady(indexed.topology(), problem.code(), problem.detail()))
                .map(notReady -> new Outcome(notReady, notReady))
                .orElseGet(() -> outcome(indexed.topology(), topics));
    }

    private static Outcome outcome(Topology topology, KnownTopics topics) {
        Fit now = fit(topology, topics);
        Optional<RefusalReason> excess = now.volume().excess();
        if (excess.isEmpty()) {
            return new Outcome(now.configured(), now.configured());
        }
        ConfiguredTopology tooLarge = ConfiguredTopology.tooLarge(topology, excess.get());
        Fit before = fit(topology, new KnownTopics(TopicCatalogue.EMPTY, topics.basis()));
        return new Outcome(tooLarge, now.volume().isWithin(before.volume()) ? now.configured() : tooLarge);
    }

    /** Checks for problems in the same order as Kafka. */
    private static Fit fit(Topology topology, KnownTopics topics) {
        SortedSet<String> external = externalSources(topology);
        TreeSet<String> absent = new TreeSet<>(external);
        absent.removeIf(name -> !topics.isAbsent(name));
        if (!absent.isEmpty()) {
            return new Fit(ConfiguredTopology.notReady(
                    topology, Code.MISSING_SOURCE_TOPICS, "Source topics " + summary(absent) + " are missing."));
        }
        if (!topology.sourcePatterns().isEmpty()) {
            // Only patterns without a match are left in a resolved topology.
            boolean isSound = TopologyValidation.structuralError(topology).isEmpty();
            return new Fit(isSound ? ConfiguredTopology.undecided(topology) : ConfiguredTopology.invalid(topology));
        }
        if (!topics.unknownAmong(external).isEmpty()) {
            return new Fit(ConfiguredTopology.undecided(topology));
        }
        PartitionCounts counts = new PartitionCounts(topology, topics);
        if (!counts.coversRepartition()) {
            return new Fit(ConfiguredTopology.invalid(topology));
        }
        Optional<String> mismatch = counts.enforceCopartition();
        if (mismatch.isPresent()) {
            return new Fit(ConfiguredTopology.notReady(topology, Code.INCORRECTLY_PARTITIONED_TOPICS, mismatch.get()));
        }
        if (topology.subtopologies().stream().anyMatch(subtopology -> subtopology.sourceCount() == 0)) {
            return new Fit(ConfiguredTopology.invalid(topology));
        }
        counts.keepExisting();
        counts.decideChangelogs();
        Topology counted = withCounts(topology, counts);
        return new Fit(compare(counted, topics), TaskVolume.of(counted, topics));
    }

    public static SortedSet<String> externalSources(Topology topology) {
        return topology.subtopologies().stream()
                .flatMap(subtopology -> subtopology.sourceTopics().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static Topology withCounts(Topology topology, PartitionCounts counts) {
        return new Topology(
                topology.epoch(),
                topology.subtopologies().stream()
                        .map(subtopology -> subtopology.withInternalTopics(
                                withCounts(subtopology.stateChangelogTopics(), counts),
                                withCounts(subtopology.repartitionSourceTopics(), counts)))
                        .toList());
    }

    private static List<InternalTopic> withCounts(List<InternalTopic> topics, PartitionCounts counts) {
        return topics.stream()
                .map(topic -> topic.withPartitions(counts.decided(topic.name())))
                .toList();
    }

    /** Compares the required internal topics with the existing ones. */
    private static ConfiguredTopology compare(Topology counted, KnownTopics topics) {
        // The counts of changelogs depend on which repartition topics exist.
        if (counted.subtopologies().stream()
                .flatMap(subtopology -> subtopology.repartitionSourceTopics().stream())
                .anyMatch(topic -> topics.isUnknown(topic.name()))) {
            return ConfiguredTopology.undecided(counted);
        }
        SortedMap<String, InternalTopic> wanted = counted.internalTopics();
        for (InternalTopic topic : inKafkasOrder(counted, wanted)) {
            int existing = topics.partitions(topic.name());
            if (existing != 0 && existing != topic.partitions()) {
                return ConfiguredTopology.notReady(
                        counted,
                        Code.INCORRECTLY_PARTITIONED_TOPICS,
                        "Existing topic " + topic.name() + " has different number of partitions: expected "
                                + topic.partitions() + ", found "
                                + existing);
            }
        }
        SortedMap<String, InternalTopic> missing = new TreeMap<>(wanted);
        missing.keySet().removeIf(name -> !topics.isAbsent(name));
        if (!missing.isEmpty()) {
            String detail = "Internal topics are missing: " + summary(missing.keySet());
            StreamsStatus problem = new StreamsStatus(Code.MISSING_INTERNAL_TOPICS, detail);
            return new ConfiguredTopology(counted, new TreeMap<>(), Optional.of(problem), missing, Optional.empty());
        }
        if (!topics.unknownAmong(wanted.keySet()).isEmpty()) {
            return ConfiguredTopology.undecided(counted);
        }
        return ConfiguredTopology.ready(counted, taskCounts(counted, topics));
    }

    /** Kafka checks topics in the hash order of their names, and reports only the first mismatch. */
    private static List<InternalTopic> inKafkasOrder(Topology topology, SortedMap<String, InternalTopic> internal) {
        HashSet<String> names = new HashSet<>();
        topology.subtopologies().forEach(subtopology -> {
            names.addAll(subtopology.sourceTopics());
            subtopology.repartitionSourceTopics().forEach(topic -> names.add(topic.name()));
            subtopology.stateChangelogTopics().forEach(topic -> names.add(topic.name()));
        });
        return names.stream()
                .flatMap(name -> Optional.ofNullable(internal.get(name)).stream())
                .toList();
    }

    private static SortedMap<String, Integer> taskCounts(Topology topology, KnownTopics topics) {
        TreeMap<String, Integer> tasks = new TreeMap<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            int max = subtopology.allSources().stream()
                    .mapToInt(topics::partitions)
                    .max()
                    .orElse(0);
            tasks.put(subtopology.id(), max);
        }
        return tasks;
    }

    /** Up to three names, and how many more there are. */
    static String summary(Collection<String> names) {
        String first = names.stream().limit(NAMES_IN_SUMMARY).collect(Collectors.joining(", "));
        int more = names.size() - NAMES_IN_SUMMARY;
        return more > 0 ? first + " and " + more + " additional topics" : first;
    }
}
