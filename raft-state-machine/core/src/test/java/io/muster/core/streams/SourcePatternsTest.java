package io.muster.core.streams;

import static io.muster.core.streams.TopologyNotation.subtopology;
import static io.muster.core.streams.TopologyNotation.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.MeteredGroup;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupDescription;
import io.muster.core.message.Response;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.Response.StreamsStatus;
import io.muster.core.message.StreamsCommand.SourcePatternsResolved;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.Topology.CopartitionGroup;
import io.muster.core.value.topology.Topology.Subtopology;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The limits on source patterns, and what describe shows. The golden stories cover the rest. */
class SourcePatternsTest {
    /** Each match counts a hundred times. */
    private static final Topology WIDE = new Topology(
            0, names("", 100).stream().map(id -> subtopology(id, "/in.*")).toList());

    private static final int TOO_MANY = ClientLimit.TOPOLOGY_TOPICS.max() / 100 + 1;

    private final MeteredGroup group = new MeteredGroup();
    private final StreamsApplication application = new StreamsApplication(group);

    @Test
    void describe_showsTheMatches_andTheGroupKeepsTheTopologyAsSent() {
        // Given
        Topology sent = topology(0, subtopology("0", "in1", "/in.*"));
        group.topics(Map.of("in1", 1));
        application.send(StreamsApplication.join("m1", sent));

        // When
        resolve(List.of("__consumer_offsets", "in0", "in1"));
        application.send(StreamsApplication.join("m2", sent));

        // Then
        var described = (GroupDescription.Streams)
                group.decide(new GroupCommand.Describe(MeteredGroup.GROUP, GroupType.STREAMS));
        assertThat(Objects.requireNonNull(described.topology()).subtopologies())
                .containsExactly(subtopology("0", "in1", "in0"));
        assertThat(StreamsGroup.of(group.group()).topology()).contains(sent);
        assertThat(group.group().typed().consumes("in0")).isTrue();
    }

    @Test
    void join_withTooManyPatterns_isRefused() {
        // Given
        List<String> patterns = names("/p", ClientLimit.GROUP_PATTERNS.max() + 1);

        // Then
        assertRefused(topology(0, subtopology("0", patterns)), "GROUP_PATTERNS");
        assertRefused(topology(0, subtopology("0", "/(a{1000}){1000}")), "SourceTopicRegex");
    }

    @Test
    void join_withACopartitionIndexBeyondItsPatterns_isRefused() {
        // Given
        List<CopartitionGroup> groups = List.of(new CopartitionGroup(List.of(), List.of(1), List.of()));

        // Then
        assertRefused(
                topology(0, new Subtopology("0", List.of(), List.of("a"), List.of(), List.of(), List.of(), groups)),
                "an index beyond");
    }

    @Test
    void matches_thatOutgrowARunningTopology_areRefused() {
        // Given
        application.send(StreamsApplication.join("m", WIDE));
        resolve(names("in", 1));
        application.settle();

        // When
        Response response = resolve(names("in", TOO_MANY));

        // Then
        assertThat(((Refused) response).message()).contains("TOPOLOGY_TOPICS");
        assertThat(group.group().typed().state()).isEqualTo(GroupState.STABLE);
    }

    @Test
    void firstMatches_thatAreTooMany_areReportedToTheMembers() {
        // Given
        application.send(StreamsApplication.join("m", WIDE));

        // When
        resolve(names("in", TOO_MANY));

        // Then
        assertThat(application.round().get(0).status())
                .extracting(StreamsStatus::detail)
                .singleElement()
                .asString()
                .contains("TOPOLOGY_TOPICS");
    }

    @Test
    void match_whoseMetadataDoesNotCome_takesNoTaskAway() {
        // Given
        application.send(StreamsApplication.join("m", topology(0, subtopology("0", "/in.*"))));
        resolve(List.of("in0"));
        application.settle();

        // When
        group.decide(found(List.of("in0", "in-unknown")));
        application.round();

        // Then
        assertThat(application.tasksOf("m").size()).isEqualTo(1);
    }

    private void assertRefused(Topology topology, String reason) {
        Refused refused = (Refused) group.decide(StreamsApplication.join("m", topology));
        assertThat(refused.error()).isEqualTo(GroupError.STREAMS_INVALID_TOPOLOGY);
        assertThat(refused.message()).contains(reason);
    }

    private Response resolve(List<String> topics) {
        group.topics(topics.stream().collect(Collectors.toMap(name -> name, name -> 1)));
        return group.decide(found(topics));
    }

    private static SourcePatternsResolved found(List<String> topics) {
        return new SourcePatternsResolved(MeteredGroup.GROUP, new TreeMap<>(Map.of("in.*", new TreeSet<>(topics))));
    }

    private static List<String> names(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(number -> prefix + number).toList();
    }
}
