package io.muster.core.versions;

import io.muster.core.topology.TopologyLoss;
import io.muster.core.topology.TopologyLosses;
import io.muster.core.value.topology.TopicFacts;
import io.muster.core.value.topology.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a change against the versions that members run besides the current one. Their instances go straight to the new version, so two
 * harmless steps can add up to a loss.
 */
final class OlderVersions {
    private OlderVersions() {}

    /** What they would lose, unless it is lost on the way to the current version or from it. */
    static List<String> losses(
            VersionedGroup group, Topology next, TopicFacts facts, Set<String> inUse, List<TopologyLoss> fromCurrent) {
        Topology current = group.topology().orElseThrow();
        List<String> sentences = new ArrayList<>();
        for (int number : group.topologyEpochs().byKey().keys()) {
            if (number == current.epoch() || number == next.epoch()) {
                continue;
            }
            Topology older = group.topologies().find(number).orElseThrow();
            Set<String> known = Stream.concat(
                            TopologyLosses.find(older, current, facts, inUse).losses().stream(), fromCurrent.stream())
                    .flatMap(OlderVersions::whatGoes)
                    .collect(Collectors.toSet());
            // What a new store starts with depends on the brokers, and not on the version that an instance comes from.
            TopologyLosses.find(older, next, facts, inUse).losses().stream()
                    .filter(loss ->
                            loss.kind() != TopologyLoss.Kind.STALE && loss.kind() != TopologyLoss.Kind.INCOMPLETE_TABLE)
                    .filter(loss -> !whatGoes(loss).allMatch(known::contains))
                    .forEach(loss -> sentences.add(
                            "compared with version " + number + ", which still runs, " + loss.sentence()));
        }
        return sentences;
    }

    private static Stream<String> whatGoes(TopologyLoss loss) {
        return loss.topics().stream().map(topic -> loss.kind() + " " + topic);
    }
}
