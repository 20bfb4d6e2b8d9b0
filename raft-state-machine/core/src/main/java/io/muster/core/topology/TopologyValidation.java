package io.muster.core.topology;

import io.muster.core.message.Response.Refused;
import io.muster.core.value.GroupError;
import io.muster.core.value.topic.TopicInfo;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.CopartitionGroup;
import io.muster.core.value.topology.Topology.InternalTopic;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Validates a topology's structure, regardless of which topics exist. */
public final class TopologyValidation {

    private static final List<String> KAFKA_INTERNAL_TOPICS =
            List.of("__consumer_offsets", "__transaction_state", "__share_group_state");

    private TopologyValidation() {}

    /** Whether no topology may use this topic. */
    public static boolean isInternalToKafka(String topic) {
        return KAFKA_INTERNAL_TOPICS.contains(topic);
    }

    /** Refuses topic names that Kafka does not accept. */
    public static Optional<Refused> namesRefusal(Topology topology) {
        List<String> internal = namesThat(topology, TopologyValidation::isInternalToKafka);
        if (!internal.isEmpty()) {
            return invalid("Use of Kafka internal topics " + String.join(",", internal)
                    + " in a Kafka Streams topology is prohibited.");
        }
        List<String> bad = namesThat(topology, name -> !TopicInfo.isLegalName(name));
        if (!bad.isEmpty()) {
            return invalid("Topic names " + String.join(",", bad) + " are not valid topic names.");
        }
        return Optional.empty();
    }

    /** Refuses changelog topics with a partition count, and repartition topics with a negative one. */
    public static Optional<Refused> countRefusal(Topology topology) {
        return topology.subtopologies().stream()
                .flatMap(subtopology -> subtopology.stateChangelogTopics().stream())
                .filter(topic -> topic.partitions() != 0)
                .findFirst()
                .flatMap(topic -> invalid("Changelog topic " + topic.name()
                        + " must have an undefined partition count, but it is set to " + topic.partitions() + "."))
                .or(() -> topology.subtopologies().stream()
                        .flatMap(subtopology -> subtopology.repartitionSourceTopics().stream())
                        .filter(topic -> topic.partitions() < 0)
                        .findFirst()
                        .flatMap(topic -> invalid("Repartition topic " + topic.name()
                                + " must have a partition count of 0 or more, but it is set to " + topic.partitions()
                                + ".")));
    }

    /** Refuses a negative epoch, duplicate names and indices that are out of range. */
    public static Optional<Refused> ambiguityRefusal(Topology topology) {
        if (topology.epoch() < 0) {
            return Refused.because(
                    GroupError.INVALID_REQUEST, "Topology epoch must be 0 or more, but is " + topology.epoch() + ".");
        }
        TreeSet<String> ids = new TreeSet<>();
        for (Subtopology subtopology : topology.subtopologies()) {
            if (!ids.add(subtopology.id())) {
                return invalid("Subtopology " + subtopology.id() + " is given twice.");
            }
            Optional<Refused> twice = twice("Changelog topic ", subtopology.stateChangelogTopics())
                    .or(() -> twice("Repartition topic ", subtopology.repartitionSourceTopics()));
            if (twice.isPresent()) {
                return twice;
            }
            if (!subtopology.copartitionGroups().stream().allMatch(group -> fits(group, subtopology))) {
                return invalid("A copartition group of subtopology " + subtopology.id()
                        + " has an index beyond the subtopology's topics.");
            }
        }
        return Optional.empty();
    }

    /** The refusal for a topology that can never be configured. */
    public static Refused invalidTopology(String flaw) {
        return new Refused(GroupError.STREAMS_INVALID_TOPOLOGY, flaw);
    }

    /** Why a topology can never be configured, if all its external source topics exist and fit; empty if it can. */
    public static Optional<String> structuralError(Topology sent) {
        Topology topology = ResolvedTopology.withPlaceholders(sent);
        Set<String> counted = RepartitionFlow.counts(topology, source -> 1).keySet();
        boolean loopsEnd = topology.subtopologies().stream()
                .allMatch(subtopology -> counted.containsAll(subtopology.repartitionSinkTopics()));
        if (!loopsEnd) {
            return Optional.of("Failed to compute number of partitions for all repartition topics. "
                    + "There may be loops in the topology that cannot be resolved.");
        }

        boolean written = topology.subtopologies().stream()
                .flatMap(subtopology -> subtopology.repartitionSourceTopics().stream())
                .allMatch(topic -> counted.contains(topic.name()));
        if (!written) {
            return Optional.of("Failed to compute number of partitions for all repartition topics, because "
                    + "a repartition source topic is never used as a sink topic.");
        }
        return topology.subtopologies().stream()
                .filter(subtopology -> subtopology.sourceCount() == 0)
                .findFirst()
                .map(subtopology -> "No source topics found for subtopology " + subtopology.id());
    }

    private static Optional<Refused> twice(String kind, List<InternalTopic> topics) {
        TreeSet<String> names = new TreeSet<>();
        return topics.stream()
                .map(InternalTopic::name)
                .filter(name -> !names.add(name))
                .findFirst()
                .flatMap(name -> invalid(kind + name + " is given twice."));
    }

    /** As in Kafka, the pattern indices of a subtopology without patterns are ignored. */
    private static boolean fits(CopartitionGroup group, Subtopology subtopology) {
        int patterns = subtopology.sourceTopicRegexes().size();
        return fit(group.sourceTopics(), subtopology.sourceTopics().size())
                && (patterns == 0 || fit(group.sourceTopicRegexes(), patterns))
                && fit(
                        group.repartitionSourceTopics(),
                        subtopology.repartitionSourceTopics().size());
    }

    private static boolean fit(List<Integer> indices, int size) {
        return indices.stream().allMatch(index -> index >= 0 && index < size);
    }

    private static List<String> namesThat(Topology topology, Predicate<String> matches) {
        return topology.subtopologies().stream()
                .flatMap(subtopology -> Stream.of(
                                subtopology.allSources().stream(),
                                subtopology.repartitionSinkTopics().stream(),
                                subtopology.stateChangelogTopics().stream().map(InternalTopic::name))
                        .flatMap(names -> names))
                .filter(matches)
                .distinct()
                .toList();
    }

    private static Optional<Refused> invalid(String message) {
        return Refused.because(GroupError.STREAMS_INVALID_TOPOLOGY, message);
    }
}
