package io.muster.admin.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.topology.CanonicalTopology;
import io.muster.core.topology.TopologyComparison;
import io.muster.core.topology.TopologyDifference;
import io.muster.core.value.topology.TopicFacts;
import io.muster.core.value.topology.Topology;
import io.muster.core.versions.TopologyVerdict;
import io.muster.rpc.proto.AdminWire.TopologyCheck;
import io.muster.rpc.proto.AdminWire.TopologyCheck.Verdict;
import io.muster.testing.ManySeeds;
import io.muster.testing.SeedCounts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Edits real DSL programs at random, and holds the verdicts against who really owns each store. */
@ManySeeds
class RandomEditsTest {
    private static final int FIRST_SEED = Integer.getInteger("edits.seed", 0);
    private static final int RUNS = Integer.getInteger("edits.runs", SeedCounts.of(25));
    private static final int EDITS_PER_RUN = 8;

    private final Map<String, Integer> counts = new TreeMap<>();

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.5, 1})
    void acceptedEdit_leavesEveryOperatorItsOwnState(double namedShare) {
        for (int seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
            run(seed, namedShare);
        }
        System.out.println("Share of named operators " + namedShare + ": " + counts);
        if (RUNS > 1) {
            assertThat(counts).containsKeys("harmless, join accepts", "harmful, join refuses");
        }
    }

    /** Every version is deployed, as if approved, so changelogs pile up. Some versions go back to an earlier program. */
    private void run(int seed, double namedShare) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        DslProgram.Editor editor = new DslProgram.Editor(random, namedShare);
        List<DslRelease> releases = new ArrayList<>(List.of(new DslRelease(editor.write())));
        Set<String> written = new HashSet<>();
        for (int edit = 0; edit < EDITS_PER_RUN; edit++) {
            DslRelease from = releases.get(edit);
            DslRelease to = edit > 0 && random.nextInt(6) == 0
                    ? releases.get(random.nextInt(edit))
                    : new DslRelease(editor.edit(from.program));
            written.addAll(from.built.sent().requiredTopics());
            try {
                verify(from, to, written);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "-Dedits.runs=1 -Dedits.seed=%d: %s%n%s%n%s"
                                .formatted(seed, e.getMessage(), from.program, to.program),
                        e);
            }
            releases.add(to);
        }
    }

    private void verify(DslRelease from, DslRelease to, Set<String> written) {
        Topology current = CanonicalTopology.of(from.built.sent());
        Topology next = CanonicalTopology.of(to.built.sent());
        TopicFacts facts = facts(next, written);
        DeployComparison comparison = new DeployComparison(
                BuiltTopology.APPLICATION + "-",
                current,
                PushedDescriptionCodec.decode(from.built.pushed()),
                to.built.graph());
        assertThat(GroupDeployCheck.topicNames(comparison.topology())).isEqualTo(GroupDeployCheck.topicNames(next));

        boolean joins = difference(current, next, facts).losses().isEmpty();
        boolean passes = passes(comparison
                .report(difference(current, comparison.topology(), facts), facts)
                .build());
        Set<String> harmed = harmedStores(from, to, written);
        if (joins) {
            assertThat(harmed)
                    .as("a join is accepted")
                    .allMatch(store -> DslRelease.isGenerated(store)
                            && generatedBeside(store, current).equals(generatedBeside(store, next)));
        }
        if (passes) {
            assertThat(joins).as("the check passes, so the join must").isTrue();
            assertThat(harmed)
                    .as("the check passes")
                    .allMatch(store -> from.program
                            .statementOf(from.owners.get(store))
                            .equals(to.program.statementOf(to.owners.get(store))));
        }
        if (passes(DeployComparison.between(from.built.graph(), to.built.graph()))) {
            assertThat(TopologyVerdict.between(current, next).losses())
                    .as("two files pass")
                    .isEmpty();
        }
        String kind = !harmed.isEmpty()
                ? "harmful"
                : next.requiredTopics().containsAll(current.internalTopics().keySet()) ? "harmless" : "drops a topic";
        counts.merge(kind + (joins ? ", join accepts" : ", join refuses"), 1, Integer::sum);
        counts.merge(kind + (passes ? ", check passes" : ", check fails"), 1, Integer::sum);
    }

    /** The changelogs that give an operator another's state or stale state, and those that a remaining operator loses. */
    private static Set<String> harmedStores(DslRelease from, DslRelease to, Set<String> written) {
        Set<String> harmed = new TreeSet<>();
        to.owners.forEach((store, owner) -> {
            if (written.contains(store) && !owner.equals(from.owners.get(store))) {
                harmed.add(store);
            }
        });
        from.owners.forEach((store, owner) -> {
            if (to.program.statementOf(owner).isPresent() && !owner.equals(to.owners.get(store))) {
                harmed.add(store);
            }
        });
        return harmed;
    }

    /** What a heartbeat shows of an unnamed store: the sources and the unnamed stores of its subtopology. */
    private static List<String> generatedBeside(String store, Topology topology) {
        return topology.subtopologies().stream()
                .filter(each -> each.changelogs().contains(store))
                .flatMap(each -> Stream.concat(
                        each.allSources().stream(), each.changelogs().stream().filter(DslRelease::isGenerated)))
                .toList();
    }

    /** In a roll, the old instances still write to a repartition topic that goes. */
    private static TopologyDifference difference(Topology current, Topology next, TopicFacts facts) {
        TopologyDifference difference = TopologyComparison.compare(current, next, facts, current.requiredTopics());
        return difference.removedRepartitionTopics().isEmpty() ? difference : difference.withLoss("unread records");
    }

    private static TopicFacts facts(Topology next, Set<String> written) {
        SortedSet<String> fresh = next.requiredTopics();
        fresh.removeAll(written);
        Set<String> internal = next.internalTopics().keySet();
        SortedMap<String, Integer> partitions = new TreeMap<>();
        fresh.forEach(topic -> partitions.put(topic, internal.contains(topic) ? 0 : 1));
        written.forEach(topic -> partitions.put(topic, 1));
        return new TopicFacts(partitions, new TreeSet<>(), fresh, Optional.of(""), 0);
    }

    private static boolean passes(TopologyCheck check) {
        return check.getVerdict() == Verdict.VERDICT_SAME || check.getVerdict() == Verdict.VERDICT_COMPATIBLE;
    }
}
