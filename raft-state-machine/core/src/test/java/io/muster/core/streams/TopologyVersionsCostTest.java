package io.muster.core.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.Cost;
import io.muster.core.MeteredGroup;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsHeartbeat.OffsetReport;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.GroupError;
import io.muster.core.value.topology.Topology;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What small requests cost a group whose topologies are large (ADR 17). */
class TopologyVersionsCostTest {
    private static final Topology SMALL = TopologyNotation.parse(0, "0(other)");

    private final MeteredGroup group = new MeteredGroup();
    private final StreamsApplication application = new StreamsApplication(group);

    @ParameterizedTest
    @ValueSource(strings = {"compatible", "refuse"})
    void smallChanges_ofALargeTopology_areComparedOnlyNowAndThen(String policy) {
        start(TopologyShape.SOURCES.of(0, "", 1_500));
        group.config(GroupConfigs.STREAMS_TOPOLOGY_UPDATE_POLICY, policy);
        application.createTopics(SMALL, 1);
        List<StreamsHeartbeat> joins = IntStream.range(0, 50)
                .mapToObj(n -> StreamsApplication.join("small" + n, SMALL))
                .toList();

        long one = Cost.of(() -> group.decide(StreamsApplication.join("first", SMALL)))
                .bytes();
        long fifty = Cost.of(() -> group.decide(joins)).bytes();

        assertThat(fifty).isLessThan(one);
        assertThat(errorOf(joins.get(0))).isEqualTo(GroupError.COORDINATOR_LOAD_IN_PROGRESS);
        group.pass(1_000);
        assertThat(errorOf(joins.get(0))).isEqualTo(GroupError.STREAMS_INVALID_TOPOLOGY_EPOCH);
    }

    @Test
    void smallChange_thatWaitsForItsTopics_isNotStoppedByItsOwnDelay() {
        start(TopologyShape.SOURCES.of(0, "", 1_500));

        Response.Refused afterTheWait = (Response.Refused) group.decide(StreamsApplication.join("new", SMALL));

        assertThat(afterTheWait.message()).contains("until the brokers have described its topics");
    }

    @Test
    void manyPartitionsToCount_areListedOnlyNowAndThen() {
        group.topics(Map.of("in", 1, "r", 5_000));
        application.send(StreamsApplication.join("m", TopologyNotation.parse(0, "0(in >r) 1(*r)")));
        StreamsHeartbeat join = StreamsApplication.join("new", TopologyNotation.parse(0, "0(in)"));

        assertThat(group.decide(join)).isInstanceOf(Response.JoinAgain.class);
        group.pass(1);
        assertThat(errorOf(join)).isEqualTo(GroupError.COORDINATOR_LOAD_IN_PROGRESS);
    }

    @Test
    void largeChange_ofALargeTopology_isAlwaysCompared() {
        start(TopologyShape.SOURCES.of(0, "", 1_500));
        group.config(GroupConfigs.STREAMS_TOPOLOGY_UPDATE_POLICY, "approve");
        StreamsHeartbeat renumbered = StreamsApplication.join("new", TopologyShape.SOURCES.of(0, "1", 1_500));

        assertThat(errorOf(renumbered)).isEqualTo(GroupError.STREAMS_INVALID_TOPOLOGY_EPOCH);
        group.pass(1);
        assertThat(errorOf(renumbered)).isEqualTo(GroupError.STREAMS_INVALID_TOPOLOGY_EPOCH);
    }

    @Test
    void heartbeats_inARoll_writeNothing_andCostTheSameWhateverTheTopologies() {
        assertThat(bytesOfHeartbeatsInARoll(1_000)).isLessThan(2 * bytesOfHeartbeatsInARoll(10));
    }

    private static long bytesOfHeartbeatsInARoll(int sources) {
        MeteredGroup rolling = new MeteredGroup();
        StreamsApplication members = new StreamsApplication(rolling);
        rolling.config(GroupConfigs.STREAMS_ASSIGNMENT_INTERVAL, "0");
        for (int version = 0; version < 3; version++) {
            Topology topology = TopologyShape.SOURCES.of(0, "", sources + version);
            members.createTopics(topology, 3);
            members.send(StreamsApplication.join("m" + version, topology));
        }
        members.settle();
        members.round();
        Group before = rolling.group();

        long bytes = Cost.of(() ->
                        members.memberIds().forEach(id -> members.send(members.heartbeat(id, OffsetReport.UNCHANGED))))
                .bytes();

        assertThat(rolling.group()).isSameAs(before);
        return bytes;
    }

    private void start(Topology topology) {
        application.createTopics(topology, 1);
        application.send(StreamsApplication.join("m", topology));
    }

    private GroupError errorOf(StreamsHeartbeat join) {
        return ((Response.Refused) group.decide(join)).error();
    }
}
