package io.muster.core.topology;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * How one topology differs from an earlier one.
 *
 * @param changes the gravest first
 * @param losses what the application loses, as clauses without a period
 * @param removedRepartitionTopics those that only the earlier topology reads, sorted; their unread records would be lost
 */
public record TopologyDifference(
        Verdict verdict, List<TopologyChange> changes, List<String> losses, List<String> removedRepartitionTopics) {
    public TopologyDifference {
        changes = List.copyOf(changes);
        losses = List.copyOf(losses);
        removedRepartitionTopics = List.copyOf(removedRepartitionTopics);
    }

    /** The classes of changes, the mildest first. */
    public enum Verdict {
        /** At most the configs or replication factors of internal topics differ. */
        SAME,
        /** Every subtopology id keeps its meaning, and nothing is renamed. */
        COMPATIBLE,
        NEEDS_APPROVAL
    }

    static TopologyDifference of(List<TopologyChange> found, List<String> removedRepartitionTopics) {
        List<TopologyChange> changes = found.stream()
                .sorted(Comparator.comparing(TopologyChange::kind))
                .toList();
        return new TopologyDifference(
                changes.stream()
                        .map(TopologyChange::verdict)
                        .max(Comparator.naturalOrder())
                        .orElse(Verdict.SAME),
                changes,
                changes.stream()
                        .flatMap(change -> change.loss().stream())
                        .distinct()
                        .toList(),
                removedRepartitionTopics);
    }

    /** The changes in words, as clauses without a period. */
    public List<String> sentences() {
        return changes.stream().map(TopologyChange::sentence).toList();
    }

    /** The same difference with a loss that the topologies alone do not show. It needs approval. */
    public TopologyDifference withLoss(String loss) {
        return new TopologyDifference(
                Verdict.NEEDS_APPROVAL,
                changes,
                Stream.concat(Stream.of(loss), losses.stream()).toList(),
                removedRepartitionTopics);
    }
}
