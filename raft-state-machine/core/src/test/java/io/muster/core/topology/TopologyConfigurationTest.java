package io.muster.core.topology;

import static io.muster.core.streams.TopologyNotation.subtopology;
import static io.muster.core.streams.TopologyNotation.topology;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.muster.core.message.Response.StreamsStatus;
import io.muster.core.message.Response.StreamsStatus.Code;
import io.muster.core.state.KnownTopics;
import io.muster.core.streams.TopologyNotation;
import io.muster.core.value.topic.TopicCatalogue;
import io.muster.core.value.topic.TopicCatalogue.Absent;
import io.muster.core.value.topic.TopicCatalogue.Present;
import io.muster.core.value.topic.TopicInfo;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.InternalTopic;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class TopologyConfigurationTest {
    private final TreeMap<String, TopicCatalogue.Knowledge> topics = new TreeMap<>();
    private final TreeMap<String, TopicInfo> basis = new TreeMap<>();

    @Test
    void configure_withAllTopicsThere_countsTasksByTheLargestSource() {
        // Given
        exists("foo", 2);
        exists("bar", 5);

        // When
        ConfiguredTopology configured = configure(topology(7, subtopology("0", "foo", "bar")));

        // Then
        assertThat(configured.isReady()).isTrue();
        assertThat(configured.validatedEpoch()).isEqualTo(7);
        assertThat(configured.taskCounts()).containsEntry("0", 5);
    }

    @Test
    void configure_ofChain_derivesRepartitionAndChangelogCounts() {
        // Given
        exists("foo", 3);
        absent("rep1", "rep2", "log");

        // When
        ConfiguredTopology configured = configure(topology(
                0,
                subtopology("0", "foo", ">rep1"),
                subtopology("1", "*rep1", ">rep2"),
                subtopology("2", "*rep2", "+log")));

        // Then
        assertThat(problem(configured)).isEqualTo(Code.MISSING_INTERNAL_TOPICS);
        assertThat(missingCounts(configured)).isEqualTo("log=3 rep1=3 rep2=3");
        assertThat(configured.validatedEpoch()).isEqualTo(-1);
    }

    /** The rule, the topics as {@link #given} reads them, the topology, and the topics to create. */
    static List<Arguments> derivedCounts() {
        return List.of(
                arguments(
                        "a reader that comes before its writer counts without it",
                        "foo=3 bar=1 rep out",
                        "0(*rep bar >out) 1(foo >rep) 2(*out)",
                        "out=1 rep=3"),
                arguments("a loop takes the count of its entrance", "foo=4 rep", "0(foo *rep >rep)", "rep=4"),
                arguments(
                        "a fixed repartition keeps its count",
                        "foo=3 rep log",
                        "0(foo >rep) 1(*rep=7 +log)",
                        "log=7 rep=7"),
                arguments(
                        "a copartition follows its external topic",
                        "foo=2 bar=5 rep",
                        "0(foo >rep) 1(bar *rep ~bar,rep)",
                        "rep=5"),
                arguments(
                        "copartitioned repartitions take the largest count",
                        "foo=2 bar=6 a b",
                        "0(foo >a) 1(bar >b) 2(*a *b ~a,b)",
                        "a=6 b=6"),
                arguments(
                        "a copartition follows its fixed repartition",
                        "foo=2 bar=6 a b",
                        "0(foo >a) 1(bar >b) 2(*a=4 *b ~a,b)",
                        "a=4 b=4"),
                arguments(
                        "an existing repartition of another count keeps it for its changelog",
                        "foo=3 rep=2 log next",
                        "0(foo >rep) 1(*rep +log >next) 2(*next)",
                        "log=2 next=3"),
                arguments(
                        "a join of missing repartitions follows a fixed count elsewhere",
                        "foo=3 left right fixed",
                        "0(foo >left >right >fixed) 1(*left *right ~left,right) 2(*fixed=5)",
                        "fixed=5 left=5 right=5"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("derivedCounts")
    void configure_derivesTheCountsOfMissingTopics(String rule, String known, String topology, String missing) {
        given(known);

        ConfiguredTopology configured = configure(TopologyNotation.parse(0, topology));

        assertThat(missingCounts(configured)).as(rule).isEqualTo(missing);
    }

    /** The fault, the topics as {@link #given} reads them, the topology, and the status's detail. */
    static List<Arguments> wrongCounts() {
        return List.of(
                arguments(
                        "unequal external topics in a copartition",
                        "foo=3 bar=2",
                        "0(foo bar ~foo,bar)",
                        "Following topics do not have the same number of partitions: [{bar=2, foo=3}]"),
                arguments(
                        "unequal fixed repartitions in a copartition",
                        "foo=3 a b",
                        "0(foo >a >b) 1(*a=4 *b=5 ~a,b)",
                        "Following topics do not have the same number of partitions: [{a=4, b=5}]"),
                arguments(
                        "a fixed repartition beside another count",
                        "foo=3 rep",
                        "0(foo >rep) 1(foo *rep=4 ~foo,rep)",
                        "Number of partitions [4] of repartition topic [rep] doesn't match number of partitions [3] of the"
                                + " source topic."),
                arguments(
                        "an existing internal topic of another count",
                        "foo=3 log=2",
                        "0(foo +log)",
                        "Existing topic log has different number of partitions: expected 3, found 2"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("wrongCounts")
    void configure_withCountsThatDoNotFit_isWrong(String fault, String known, String topology, String detail) {
        given(known);

        ConfiguredTopology configured = configure(TopologyNotation.parse(0, topology));

        assertThat(configured.problem())
                .as(fault)
                .contains(new StreamsStatus(Code.INCORRECTLY_PARTITIONED_TOPICS, detail));
    }

    @Test
    void configure_withSeveralTopicsOfOtherCounts_reportsTheOneThatKafkaFindsFirst() {
        // Given
        exists("foo", 3);
        exists("wordcount-count-changelog", 2);
        exists("wordcount-count-repartition", 2);

        // When
        ConfiguredTopology configured = configure(topology(
                0,
                subtopology("0", "foo", ">wordcount-count-repartition"),
                subtopology("1", "*wordcount-count-repartition=3", "+wordcount-count-changelog")));

        // Then
        assertThat(configured.problem().orElseThrow().detail())
                .startsWith("Existing topic wordcount-count-repartition ");
    }

    @Test
    void configure_ofTwentyStepsWithTheClassicProtocolsCounts_isReady() {
        // Given
        exists("in0", 3);
        exists("in10", 1);
        exists("in16", 2);
        exists("log", 3);
        Topology.Subtopology[] steps = new Topology.Subtopology[20];
        steps[0] = subtopology("0", "in0", ">step1");
        for (int step = 1; step < 20; step++) {
            exists("step" + step, 3);
            String output = step == 19 ? "+log" : ">step" + (step + 1);
            steps[step] = step == 10 || step == 16
                    ? subtopology("" + step, "in" + step, "*step" + step, output)
                    : subtopology("" + step, "*step" + step, output);
        }

        // When
        ConfiguredTopology configured = configure(topology(0, steps));

        // Then
        assertThat(configured.problem()).isEmpty();
        assertThat(configured.taskCount()).isEqualTo(60);
    }

    @Test
    void configure_withExistingRepartitionThatAJoinOrTheTopologyConstrains_isWrong() {
        // Given
        exists("foo", 2);
        exists("bar", 5);
        exists("rep", 2);
        exists("other", 5);
        Topology.Subtopology writer = subtopology("0", "foo", ">rep", ">other");

        // Then
        assertThat(List.of(
                        subtopology("1", "bar", "*rep", "*other", "~bar,rep"),
                        subtopology("1", "*rep", "*other", "~other,rep"),
                        subtopology("1", "*rep=5", "*other")))
                .extracting(reader ->
                        configure(topology(0, writer, reader)).whyNotReady().orElse(""))
                .containsOnly("Existing topic rep has different number of partitions: expected 5, found 2");
    }

    @Test
    void configure_withJoinOfExistingRepartitionsThatFit_ignoresAFixedCountElsewhere() {
        // Given
        exists("foo", 2);
        exists("a", 3);
        exists("b", 3);
        exists("fixed", 7);

        // When
        ConfiguredTopology configured = configure(topology(
                0,
                subtopology("0", "foo", ">a", ">b", ">fixed"),
                subtopology("1", "*a", "*b", "~a,b"),
                subtopology("2", "*fixed=7")));

        // Then
        assertThat(configured.taskCounts()).containsEntry("1", 3).containsEntry("2", 7);
    }

    @Test
    void configure_withUnknownRepartition_neitherRefusesNorCreatesItsChangelogs() {
        // Given
        exists("foo", 3);
        exists("log1", 2);
        absent("log2");

        // When
        ConfiguredTopology configured =
                configure(topology(0, subtopology("0", "foo", ">rep"), subtopology("1", "*rep", "+log1", "+log2")));

        // Then
        assertThat(configured.isReady()).isFalse();
        assertThat(configured.problem()).isEmpty();
        assertThat(configured.missing()).isEmpty();
    }

    @Test
    void configure_withFourMissingSources_namesThree() {
        // Given
        absent("n1", "n2", "n3", "n4");

        // When
        ConfiguredTopology configured = configure(topology(0, subtopology("0", "n4", "n2", "n1", "n3")));

        // Then
        assertThat(configured.problem())
                .contains(new StreamsStatus(
                        Code.MISSING_SOURCE_TOPICS, "Source topics n1, n2, n3 and 1 additional topics are missing."));
    }

    @Test
    void configure_withUnknownSource_isUndecidedAndCallsNothingMissing() {
        // Given
        exists("foo", 3);

        // When
        ConfiguredTopology configured = configure(topology(0, subtopology("0", "foo", "bar", "+log")));

        // Then
        assertThat(configured.isReady()).isFalse();
        assertThat(configured.problem()).isEmpty();
        assertThat(configured.missing().values()).isEmpty();
    }

    @Test
    void configure_withUnknownAndAbsentInternalTopics_createsTheAbsentOnly() {
        // Given
        exists("foo", 3);
        absent("log1");

        // When
        ConfiguredTopology configured = configure(topology(0, subtopology("0", "foo", "+log1", "+log2")));

        // Then
        assertThat(configured.missing().values())
                .extracting(InternalTopic::name)
                .containsExactly("log1");
    }

    @Test
    void configure_ofTopicInTheBasisOnly_believesTheBasis() {
        // Given
        basis.put("foo", new TopicInfo("foo", new UUID(0, 1), 4));

        // When
        ConfiguredTopology configured = configure(topology(0, subtopology("0", "foo")));

        // Then
        assertThat(configured.taskCounts()).containsEntry("0", 4);
    }

    @Test
    void configure_ofTopicAbsentNowButInTheBasis_believesTheCatalogue() {
        // Given
        basis.put("foo", new TopicInfo("foo", new UUID(0, 1), 4));
        absent("foo");

        // When
        ConfiguredTopology configured = configure(topology(0, subtopology("0", "foo")));

        // Then
        assertThat(problem(configured)).isEqualTo(Code.MISSING_SOURCE_TOPICS);
    }

    @Test
    void configure_ofEmptyTopology_isReadyWithoutTasks() {
        // When
        ConfiguredTopology configured = configure(topology(0));

        // Then
        assertThat(configured.isReady()).isTrue();
        assertThat(configured.taskCounts()).isEmpty();
    }

    @Test
    void configure_ofSubtopologyWithoutSource_saysWhyItIsNeverReady() {
        ConfiguredTopology configured = configure(topology(0, subtopology("0", "+log")));

        assertThat(configured.whyNotReady()).contains("No source topics found for subtopology 0");
    }

    @Test
    void pattern_neverMatchesTheTopologysOwnTopics() {
        Topology sent = topology(0, subtopology("0", "/g-.*", "+g-log"));

        ResolvedTopology some = ResolvedTopology.of(sent, Map.of("g-.*", new TreeSet<>(List.of("g-in", "g-log"))));
        ResolvedTopology none = ResolvedTopology.of(sent, Map.of("g-.*", new TreeSet<>(List.of("g-log"))));

        assertThat(some.topology().subtopologies().get(0).sourceTopics()).containsExactly("g-in");
        assertThat(none.problem().map(StreamsStatus::code)).contains(Code.MISSING_SOURCE_TOPICS);
        assertThat(none.exceedsLimits()).isFalse();
    }

    private ConfiguredTopology configure(Topology topology) {
        return TopologyConfiguration.configure(topology, new KnownTopics(new TopicCatalogue(topics), basis));
    }

    /** In {@code "foo=3 rep"}, foo exists with three partitions, and rep is known to be absent. */
    private void given(String known) {
        for (String topic : known.split(" ")) {
            String[] nameAndCount = topic.split("=");
            if (nameAndCount.length == 1) {
                absent(topic);
            } else {
                exists(nameAndCount[0], Integer.parseInt(nameAndCount[1]));
            }
        }
    }

    private void exists(String name, int partitions) {
        topics.put(name, new Present(new TopicInfo(name, new UUID(0, 1), partitions)));
    }

    private void absent(String... names) {
        for (String name : names) {
            topics.put(name, new Absent());
        }
    }

    private static Code problem(ConfiguredTopology configured) {
        return configured.problem().orElseThrow().code();
    }

    private static String missingCounts(ConfiguredTopology configured) {
        return configured.missing().values().stream()
                .map(topic -> topic.name() + "=" + topic.partitions())
                .collect(Collectors.joining(" "));
    }
}
