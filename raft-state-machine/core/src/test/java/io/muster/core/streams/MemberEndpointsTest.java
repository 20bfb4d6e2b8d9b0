package io.muster.core.streams;

import static io.muster.core.streams.TopologyNotation.subtopology;
import static io.muster.core.streams.TopologyNotation.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.MeteredGroup;
import io.muster.core.collection.Partitions;
import io.muster.core.message.Response.EndpointPartitions;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsHeartbeat.OffsetReport;
import io.muster.core.message.StreamsHeartbeat.ProcessDetails;
import io.muster.core.state.GroupConfigs;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.value.assignment.TaskOffset;
import io.muster.core.value.member.Endpoint;
import io.muster.core.value.topology.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What members know of each other's endpoints, when they keep the last list that they received. */
class MemberEndpointsTest {
    private static final int STEPS = 200;
    private static final Map<String, Integer> TOPICS = Map.of("a", 6, "b", 6, "c", 3, "rep", 6, "log", 6);
    private static final Topology FIRST = topology(0, subtopology("0", "a", ">rep"), subtopology("1", "*rep", "+log"));

    private final MeteredGroup group = new MeteredGroup();
    private final StreamsApplication application = new StreamsApplication(group);
    private final Map<String, List<EndpointPartitions>> known = new HashMap<>();

    MemberEndpointsTest() {
        group.topics(TOPICS);
        group.config(GroupConfigs.STREAMS_NUM_STANDBY_REPLICAS, "1");
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2})
    void endpoints_whileANewTopologyEpochRolls_areTrueAfterEachHeartbeat(int seed) {
        // Given
        Topology next = topology(
                1, subtopology("0", "a", "b", ">rep"), subtopology("1", "*rep", "+log"), subtopology("2", "c"));

        // Then
        playRandomly(seed, step -> step < STEPS / 2 ? FIRST : next);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {3, 4, 5, 6})
    void endpoints_whileTwoVersionsNumberTheirTasksDifferently_areTrueAfterEachHeartbeat(int seed) {
        // Given
        Topology shifted = topology(
                0, subtopology("0", "c"), subtopology("1", "a", "b", ">rep"), subtopology("2", "*rep", "+log"));
        send(join("m0", FIRST, "host0"));
        send(join("m5", shifted, "host2"));

        // Then
        playRandomly(seed, step -> step % 2 == 0 ? FIRST : shifted);
    }

    /** Three hosts of two threads each join, heartbeat and leave. With an odd seed, targets lag behind. */
    private void playRandomly(int seed, IntFunction<Topology> releaseAtStep) {
        Random random = new Random(seed);
        group.config(GroupConfigs.STREAMS_ASSIGNMENT_INTERVAL, seed % 2 == 0 ? "0" : "1000");
        for (int step = 0; step < STEPS; step++) {
            int thread = random.nextInt(6);
            String id = "m" + thread;
            group.pass(random.nextInt(400));
            if (!application.memberIds().contains(id)) {
                send(join(id, releaseAtStep.apply(step), "host" + thread / 2));
            } else if (random.nextInt(6) == 0) {
                application.send(StreamsApplication.leave(id));
                continue;
            } else {
                send(application.heartbeat(id, OffsetReport.UNCHANGED));
            }
            assertIsTrue(Objects.requireNonNull(known.get(id)));
        }
    }

    @Test
    void sourceThatOnlyTheNewVersionReads_isListedAtTheHostOfTheSameTask() {
        // Given
        send(join("old", topology(0, subtopology("0", "a")), "host1"));

        // When
        send(join("new", topology(1, subtopology("0", "a", "b")), "host2"));

        // Then
        Map<String, Map<Integer, String>> hosts = activeHosts(Objects.requireNonNull(known.get("new")));
        assertThat(hosts.get("b")).hasSize(6).isEqualTo(hosts.get("a"));
    }

    @Test
    void reportOfTaskOffsets_leavesTheListAsItIs() {
        // Given
        send(join("m1", FIRST, "host1"));
        application.settle();
        List<EndpointPartitions> before = group.memory().streams().endpoints().endpoints();

        // When
        send(application.heartbeat("m1", new OffsetReport(List.of(new TaskOffset("1", 0, 5)), List.of())));

        // Then
        assertThat(group.group().typed().reportsTaskOffsets("m1")).isTrue();
        assertThat(group.memory().streams().endpoints().endpoints())
                .isNotEmpty()
                .isSameAs(before);
    }

    private static StreamsHeartbeat join(String id, Topology topology, String host) {
        return StreamsApplication.join(id, topology, new ProcessDetails(host, new Endpoint(host, 1), null));
    }

    private void send(StreamsHeartbeat heartbeat) {
        Optional.ofNullable(application.send(heartbeat).endpointInformation().endpoints())
                .ifPresent(endpoints -> known.put(heartbeat.memberId(), endpoints));
    }

    /** Each live host is named once, each topic has all its partitions or none, and each partition is at its reader. */
    private void assertIsTrue(List<EndpointPartitions> endpoints) {
        StreamsGroup streams = StreamsGroup.of(group.group());
        Set<Endpoint> live = streams.members().all().stream()
                .map(member -> member.profile().userEndpoint())
                .collect(Collectors.toSet());
        assertThat(endpoints).extracting(EndpointPartitions::endpoint).containsExactlyInAnyOrderElementsOf(live);

        Map<String, Map<Integer, String>> hosts = activeHosts(endpoints);
        hosts.forEach((topic, byNumber) -> assertThat(byNumber.keySet())
                .containsExactlyElementsOf(IntStream.range(0, Objects.requireNonNull(TOPICS.get(topic)))
                        .boxed()
                        .toList()));
        for (StreamsMember member : streams.members().all()) {
            member.current()
                    .assigned()
                    .active()
                    .forEach((id, task) -> streams.topologyOf(member)
                            .find(id)
                            .orElseThrow()
                            .allSources()
                            .forEach(topic -> assertThat(hosts.get(topic))
                                    .containsEntry(task, member.profile().processId())));
        }
    }

    /** By topic and partition. Fails if a partition has two. */
    private static Map<String, Map<Integer, String>> activeHosts(List<EndpointPartitions> endpoints) {
        Map<String, Map<Integer, String>> hosts = new TreeMap<>();
        for (EndpointPartitions each : endpoints) {
            for (Partitions<String> some : each.active()) {
                some.forEach((topic, number) -> assertThat(hosts.computeIfAbsent(topic, name -> new TreeMap<>())
                                .put(number, each.endpoint().host()))
                        .isNull());
            }
        }
        return hosts;
    }
}
