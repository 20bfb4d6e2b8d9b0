package io.muster.admin.groups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.admin.AdminNode;
import io.muster.core.GroupStory;
import io.muster.core.streams.StreamsStoryScript;
import io.muster.rpc.proto.AdminWire.DescribeTopologyRequest;
import io.muster.rpc.proto.AdminWire.DescribedTopologyRequest;
import io.muster.rpc.proto.AdminWire.TopologyCheck;
import io.muster.rpc.proto.AdminWire.TopologyCheck.Verdict;
import io.muster.session.BrokerOffsets;
import io.muster.session.BrokerTopicSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks and approves topology versions of a group that the real core decides. */
class TopologyCheckCallsTest {
    private final StreamsStoryScript script = new StreamsStoryScript();

    /** The end offsets of the existing topics, which have one partition each. */
    private final Map<String, Long> ends = new ConcurrentHashMap<>(Map.of("foo", 5L, "g-counts-changelog", 5L));

    /** The committed offsets that are not at the end. */
    private final Map<String, Long> committed = new ConcurrentHashMap<>();

    private AdminNode node;

    @BeforeEach
    void start() throws IOException {
        node = new AdminNode("a", "a", Optional.of(this::offsets), Optional.of(this::settings));
        node.story = Optional.of(script.story());
        play("""
            topology First 0 0(foo +g-counts-changelog)
            topology Renamed 0 0(foo +g-totals-changelog)
            topology Other 0 0(foo +g-other-changelog)
            > topics foo=1 g-counts-changelog=1 g-totals-changelog=1 g-other-changelog=1
            > config streams.initial.rebalance.delay.ms=0
            > join m1 First p1
            """);
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void check_restsOnTheBrokersAndThePolicy() {
        assertThat(check("foo", "counts").getVerdict()).isEqualTo(Verdict.VERDICT_SAME);
        assertThat(check("foo", "counts, more").getVerdict()).isEqualTo(Verdict.VERDICT_COMPATIBLE);
        assertThat(check("foo, typo", "counts").getVerdict()).isEqualTo(Verdict.VERDICT_REFUSED);

        ends.put("g-more-changelog", 1L);
        assertThat(check("foo", "counts, more").getLosses(0)).contains("stale");
        ends.put("g-more-changelog", 0L);
        assertThat(check("foo", "counts, more").getVerdict()).isEqualTo(Verdict.VERDICT_COMPATIBLE);

        play("> config streams.topology.update.policy=approve");
        assertThat(check("foo", "counts, more").getVerdict()).isEqualTo(Verdict.VERDICT_NEEDS_APPROVAL);
    }

    @Test
    void check_saysNothingOfConfigs_whichADescriptionDoesNotShow() {
        play("""
            topology Configured 0 0(foo +g-counts-changelog@2)
            > join m2 Configured p2
            """);

        assertThat(check("foo", "counts, more").getChangesList())
                .containsExactly("Subtopology 0 gets changelog g-more-changelog.");
    }

    @Test
    void check_ofARepartitionTopicThatReturns_restsOnItsUnreadRecords() {
        DescribedTopologyRequest.Builder release = release("foo", "counts").toBuilder();
        release.setDescription(release.getDescription().replace("--> none", "--> out") + """
                  Sink: out (topic: r-repartition)
                Sub-topology: 1
                  Source: back (topics: [r-repartition])
                    --> none
                """);

        ends.put("g-r-repartition", 5L);
        committed.put("g-r-repartition", 2L);
        assertThat(node.stub().checkTopology(release.build()).getLossesList())
                .singleElement()
                .asString()
                .contains("3 unread records in repartition topic g-r-repartition");
        committed.put("g-r-repartition", 5L);
        assertThat(node.stub().checkTopology(release.build()).getVerdict()).isEqualTo(Verdict.VERDICT_COMPATIBLE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"totals", "totals, unlogged"})
    void approve_letsOnlyTheDescribedReleaseJoin(String stores) {
        assertThat(check("foo", stores).getVerdict()).isEqualTo(Verdict.VERDICT_NEEDS_APPROVAL);

        assertThat(List.of(approve(stores), approve(stores))).containsOnly(1);

        assertThat(check("foo", stores).getVerdict()).isEqualTo(Verdict.VERDICT_APPROVED);
        assertThat(versionAfter("> join m2 Other p2")).isZero();
        assertThat(versionAfter("> join m3 Renamed p3")).isOne();
    }

    @Test
    void approve_afterARefusal_replacesTheProposal() {
        play("> join m2 Renamed p2");

        int version = approve("totals, unlogged");

        assertThat(versionAfter("> join m2 Renamed p2")).isEqualTo(version).isEqualTo(2);
    }

    @Test
    void approve_doesNotCoverAChangelogThatGoesUnannounced() {
        approve("counts, totals");

        assertThat(versionAfter("> join m2 Renamed p2")).isZero();
    }

    @Test
    void release_thatCouldNeverJoin_isAnInvalidArgument() {
        assertThatThrownBy(() -> approve("no spaces")).hasMessageContainingAll("INVALID_ARGUMENT", "not valid");
    }

    @Test
    void check_withoutADescriptionOfTheGroup_saysThatGlobalStoresAreNotCompared() {
        assertThat(check("foo", "counts").getGapsList())
                .anyMatch(gap -> gap.contains("global stores are not compared"));
    }

    @Test
    void topology_ofGlobalStoresOnly_joinsNoGroup() {
        DescribedTopologyRequest.Builder release = release("foo", "counts").toBuilder();
        release.setDescription(release.getDescription().replace(": 0", ": 0 for global store"));

        assertThatThrownBy(() -> node.stub().approveDescribedTopology(release.build()))
                .hasMessageContainingAll("INVALID_ARGUMENT", "only global stores");
    }

    private TopologyCheck check(String topics, String stores) {
        return node.stub().checkTopology(release(topics, stores));
    }

    private int approve(String stores) {
        return node.stub().approveDescribedTopology(release("foo", stores)).getVersion();
    }

    private static DescribedTopologyRequest release(String topics, String stores) {
        return DescribedTopologyRequest.newBuilder()
                .setGroupId(GroupStory.GROUP)
                .setDescription("""
            Sub-topology: 0
              Source: in (topics: [%s])
                --> count
              Processor: count (stores: [%s])
                --> none
            """.formatted(topics, stores))
                .build();
    }

    private int versionAfter(String step) {
        play(step);
        return node.stub()
                .describeTopology(DescribeTopologyRequest.newBuilder()
                        .setGroupId(GroupStory.GROUP)
                        .build())
                .getCurrentVersion();
    }

    private void play(String steps) {
        synchronized (script.story()) {
            var _ = script.play(steps);
        }
    }

    private CompletableFuture<BrokerOffsets.Reading> offsets(String groupId, BrokerOffsets.Wanted wanted) {
        List<BrokerOffsets.Position> positions = new ArrayList<>();
        wanted.partitions().forEach((topic, number) -> {
            OptionalLong end = OptionalLong.of(ends.get(topic));
            OptionalLong position = OptionalLong.of(committed.getOrDefault(topic, end.getAsLong()));
            positions.add(new BrokerOffsets.Position(topic, number, position, OptionalLong.of(0), end, end));
        });
        return CompletableFuture.completedFuture(new BrokerOffsets.Reading(positions, Optional.empty()));
    }

    private CompletableFuture<Map<String, BrokerTopicSettings.Settings>> settings(Map<String, Set<String>> topics) {
        return CompletableFuture.completedFuture(topics.keySet().stream()
                .filter(ends::containsKey)
                .collect(Collectors.toMap(
                        topic -> topic, topic -> new BrokerTopicSettings.Settings(1, 1, Map.of(), ""))));
    }
}
