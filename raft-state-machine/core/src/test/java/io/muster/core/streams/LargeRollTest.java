package io.muster.core.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.MeteredGroup;
import io.muster.core.MeteredGroup.Cost;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsHeartbeat.OffsetReport;
import io.muster.core.message.StreamsHeartbeat.ProcessDetails;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.topology.Topology;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares what 1,000 members cost in the middle of a roll with what they cost in a restart, in allocated bytes. */
@Tag("full")
final class LargeRollTest {
    private static final int MEMBERS = 1_000;
    private static final int THREADS = 4;
    private static final int SUBTOPOLOGIES = 10;
    private static final int PARTITIONS = 400;
    private static final int MAX_FACTOR = 6;
    private static final Topology OLD = shiftedBy(0);

    @ParameterizedTest
    @ValueSource(strings = {"sticky", "highly_available"})
    void roll_thatShiftsEveryId_costsAboutAsMuchAsARestart(String assignor) {
        Map<String, Long> ofRestart = halfWay(OLD, assignor);

        Map<String, Long> ofRoll = halfWay(shiftedBy(1), assignor);

        ofRoll.forEach((what, bytes) ->
                assertThat(bytes).as(what).isLessThanOrEqualTo(MAX_FACTOR * ofRestart.getOrDefault(what, 0L)));
    }

    private static Topology shiftedBy(int places) {
        return new Topology(
                0,
                IntStream.range(0, SUBTOPOLOGIES)
                        .mapToObj(id -> {
                            int step = (id + places) % SUBTOPOLOGIES;
                            return TopologyNotation.subtopology(
                                    String.valueOf(id), List.of("in-" + step, "+log-" + step));
                        })
                        .toList());
    }

    /** The cost of each step of replacing one member, when half of them run the new version. */
    private static Map<String, Long> halfWay(Topology release, String assignor) {
        MeteredGroup group = new MeteredGroup();
        StreamsApplication application = new StreamsApplication(group);
        group.config(GroupConfigs.STREAMS_ASSIGNOR_NAME, assignor);
        group.config(GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS, "1");
        group.config(GroupConfigs.STREAMS_ASSIGNMENT_INTERVAL, "0");
        application.createTopics(OLD, PARTITIONS);
        application.send(joins(0, MEMBERS / 2, OLD));
        application.send(joins(MEMBERS / 2, MEMBERS, release));
        application.settle();
        application.round();
        group.takeCosts();

        Map<String, Long> bytes = new LinkedHashMap<>();
        application.send(application.heartbeat("m1", OffsetReport.UNCHANGED));
        add(bytes, "heartbeat", group.takeCosts());
        application.send(StreamsApplication.leave("m0"));
        add(bytes, "leave", group.takeCosts());
        application.send(joins(MEMBERS, MEMBERS + 1, release));
        add(bytes, "join", group.takeCosts());
        application.settle();
        add(bytes, "rebalance", group.takeCosts());
        return bytes;
    }

    private static void add(Map<String, Long> bytes, String step, List<Cost> costs) {
        costs.forEach(cost -> bytes.merge(cost.onShardThread() ? step : "targets", cost.allocatedBytes(), Long::sum));
    }

    private static List<StreamsHeartbeat> joins(int from, int to, Topology topology) {
        return IntStream.range(from, to)
                .mapToObj(number -> StreamsApplication.join(
                        "m" + number, topology, new ProcessDetails("p" + number / THREADS, null, null)))
                .toList();
    }
}
