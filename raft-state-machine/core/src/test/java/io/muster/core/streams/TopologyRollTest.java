package io.muster.core.streams;

import static io.muster.core.streams.TopologyNotation.subtopology;
import static io.muster.core.streams.TopologyNotation.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.MeteredGroup;
import io.muster.core.collection.Partitions;
import io.muster.core.message.StreamsHeartbeat.ProcessDetails;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.topology.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rolls a new version through six instances, and looks at shares, standbys and moves after each step. */
final class TopologyRollTest {
    private static final int INSTANCES = 6;
    private static final int PARTITIONS = 24;
    private static final Topology OLD = topology(0, subtopology("0", "a", "+log-a"), subtopology("1", "b", "+log-b"));
    private static final Map<String, Topology> RELEASES = Map.of(
            "unchanged", OLD,
            "store added", topology(0, subtopology("0", "a", "+log-a", "+log-c"), subtopology("1", "b", "+log-b")),
            "ids swapped", topology(0, subtopology("0", "b", "+log-b"), subtopology("1", "a", "+log-a")),
            "merged", topology(0, subtopology("0", "a", "b", "+log-a", "+log-b")));

    private MeteredGroup group = new MeteredGroup();
    private StreamsApplication application = new StreamsApplication(group);
    private final Map<String, Topology> topologyByMember = new TreeMap<>();
    private final Map<String, String> readers = new HashMap<>();
    private int moves;

    @ParameterizedTest
    @CsvSource({
        "store added, sticky",
        "ids swapped, sticky",
        "merged, sticky",
        "store added, highly_available",
        "ids swapped, highly_available"
    })
    void roll_keepsSharesEvenAndEveryStandby_andMovesAboutAsMuchAsARestart(String release, String assignor) {
        int ofRestart = roll("unchanged", assignor);

        int ofRoll = roll(release, assignor);

        assertThat(ofRoll).isLessThanOrEqualTo(ofRestart + (release.equals("merged") ? PARTITIONS : 0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"store added", "ids swapped"})
    void canary_takesItsShareAndNoMore_andGivesItBack(String release) {
        start("sticky");

        join("canary.new", release);
        int toCanary = moves;
        leave("canary.new");

        assertThat(toCanary).isEqualTo(2 * PARTITIONS / (INSTANCES + 1));
        assertThat(moves).isEqualTo(2 * toCanary);
    }

    /** Returns how often a partition changed its process. */
    private int roll(String release, String assignor) {
        start(assignor);
        for (int instance = 0; instance < INSTANCES; instance++) {
            leave(instance + ".old");
            join(instance + ".new", release);
        }
        return moves;
    }

    private void start(String assignor) {
        group = new MeteredGroup();
        application = new StreamsApplication(group);
        topologyByMember.clear();
        group.config(GroupConfigs.STREAMS_ASSIGNOR_NAME, assignor);
        group.config(GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS, "1");
        RELEASES.values().forEach(topology -> application.createTopics(topology, PARTITIONS));
        for (int instance = 0; instance < INSTANCES; instance++) {
            join(instance + ".old", "unchanged");
        }
        moves = 0;
    }

    private void join(String memberId, String release) {
        Topology topology = Objects.requireNonNull(RELEASES.get(release));
        var join = StreamsApplication.join(memberId, topology, new ProcessDetails(processOf(memberId), null, null));
        application.send(join);
        topologyByMember.put(memberId, topology);
        settle();
    }

    private void leave(String memberId) {
        application.send(StreamsApplication.leave(memberId));
        topologyByMember.remove(memberId);
        settle();
    }

    private void settle() {
        application.settle();
        application.round();
        IntSummaryStatistics shares = new IntSummaryStatistics();
        List<String> read = new ArrayList<>();
        List<String> copied = new ArrayList<>();
        for (String memberId : topologyByMember.keySet()) {
            List<String> active = partitions(memberId, TaskAssignment::active);
            List<String> standby = partitions(memberId, TaskAssignment::standby);
            shares.accept(active.size());
            read.addAll(active);
            copied.addAll(standby);
            assertThat(Collections.disjoint(active, standby)).isTrue();
            active.forEach(partition ->
                    moves += processOf(memberId).equals(readers.put(partition, processOf(memberId))) ? 0 : 1);
        }
        assertThat(read).hasSize(2 * PARTITIONS).doesNotHaveDuplicates();
        assertThat(shares.getMax() - shares.getMin()).isLessThanOrEqualTo(isMerged() ? 2 : 1);
        if (topologyByMember.size() > 1) {
            assertThat(copied).containsExactlyInAnyOrderElementsOf(read);
        }
    }

    /** A merged task reads two partitions. */
    private boolean isMerged() {
        return topologyByMember.containsValue(RELEASES.get("merged"));
    }

    private List<String> partitions(String memberId, Function<TaskAssignment, Partitions<String>> role) {
        Topology topology = Objects.requireNonNull(topologyByMember.get(memberId));
        List<String> partitions = new ArrayList<>();
        role.apply(application.tasksOf(memberId))
                .forEach((id, number) -> topology.find(id)
                        .orElseThrow()
                        .allSources()
                        .forEach(topic -> partitions.add(topic + ":" + number)));
        return partitions;
    }

    private static String processOf(String memberId) {
        return memberId.substring(0, memberId.indexOf('.'));
    }
}
