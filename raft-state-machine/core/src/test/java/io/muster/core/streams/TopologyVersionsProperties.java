package io.muster.core.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.MeteredGroup;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.state.GroupConfigs;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.streams.state.StreamsMember;
import io.muster.core.topology.CanonicalTopology;
import io.muster.core.topology.TopologyVersions;
import io.muster.core.value.config.ConfigChoice;
import io.muster.core.value.topology.Topology;
import io.muster.core.value.topology.TopologyPolicy;
import io.muster.core.value.topology.TopologyVersion;
import io.muster.core.value.topology.TopologyVersion.State;
import io.muster.core.versions.VersionRecords;
import io.muster.testing.ManySeeds;
import io.muster.testing.PropertySeeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** Random joins with more topologies than a group remembers, mixed with leaves, timeouts and an operator's commands. */
@AddLifecycleHook(PropertySeeds.class)
@ManySeeds
class TopologyVersionsProperties {
    private static final List<String> OPTIONAL_TOPICS = List.of("b", "c", "+s", "+t", "+u");

    @Property(tries = 20)
    void anyLife_keepsOneCurrentVersion_andNeverChangesWhatANumberMeans(@ForAll long seed) {
        Life life = new Life(new Random(seed));
        for (int step = 0; step < 100; step++) {
            life.step("m" + step);
            life.check();
        }
    }

    private static final class Life {
        private final MeteredGroup group = new MeteredGroup();
        private final Random random;
        private final Map<Integer, Topology> meanings = new TreeMap<>();

        Life(Random random) {
            this.random = random;
            group.topics(Map.of("a", 1, "b", 1, "c", 1, "s", 1, "t", 1, "u", 1));
            new StreamsApplication(group).send(StreamsApplication.join("first", topology()));
        }

        void step(String newMemberId) {
            List<StreamsMember> members = streams().members().all();
            switch (random.nextInt(12)) {
                case 0 -> group.decide(new OperatorCommand.ApproveTopology(MeteredGroup.GROUP, someNumber()));
                case 1 ->
                    group.decide(
                            new OperatorCommand.RollBackTopology(MeteredGroup.GROUP, OptionalInt.of(someNumber())));
                case 2 -> group.pass(random.nextInt(30_000));
                case 3 -> group.config(GroupConfigs.STREAMS_TOPOLOGY_UPDATE_POLICY, policy());
                case 4, 5, 6 ->
                    members.stream()
                            .filter(member -> random.nextBoolean())
                            .forEach(member -> group.decide(StreamsApplication.leave(member.id())));
                case 7 -> members.stream().limit(1).forEach(member -> restart(member, newMemberId));
                default -> join(newMemberId, topology());
            }
        }

        private void restart(StreamsMember member, String newMemberId) {
            int current = VersionRecords.currentNumber(streams());
            int version = member.profile().topologyEpoch();

            group.decide(StreamsApplication.join(
                    newMemberId, streams().topologyOf(member).withEpoch(0)));

            assertThat(streams().members().get(newMemberId).profile().topologyEpoch())
                    .isEqualTo(version);
            assertThat(VersionRecords.currentNumber(streams())).isEqualTo(current);
        }

        private void join(String memberId, Topology topology) {
            Response response = group.decide(StreamsApplication.join(memberId, topology));
            if (response instanceof Response.Refused) {
                StreamsGroup before = streams();
                assertThat(group.decide(StreamsApplication.join(memberId, topology)))
                        .isEqualTo(response);
                assertThat(streams()).isSameAs(before);
            } else {
                assertThat(streams()
                                .topologyOf(streams().members().get(memberId))
                                .subtopologies())
                        .isEqualTo(topology.subtopologies());
            }
        }

        void check() {
            TopologyVersions versions = VersionRecords.all(streams());
            assertThat(versions.latest(State.CURRENT).map(TopologyVersion::number))
                    .containsExactly(VersionRecords.currentNumber(streams()));
            assertThat(versions.byNumber().values().stream()
                            .map(version -> version.topology().subtopologies()))
                    .doesNotHaveDuplicates();
            versions.byNumber()
                    .forEach((number, version) -> assertThat(
                                    meanings.computeIfAbsent(number, first -> version.topology()))
                            .isEqualTo(version.topology()));
            for (StreamsMember member : streams().members().all()) {
                assertThat(versions.find(member.profile().topologyEpoch()).map(TopologyVersion::topology))
                        .contains(CanonicalTopology.of(streams().topologyOf(member)));
            }
            long proposals = versions.latest(State.PROPOSED).count();
            assertThat(proposals).isLessThanOrEqualTo(ClientLimit.TOPOLOGY_PROPOSALS.max());
            // The highest number stays beyond the limit if members run all the others.
            assertThat(versions.byNumber().size() - proposals)
                    .isLessThanOrEqualTo(ClientLimit.TOPOLOGY_VERSIONS.max() + 2);
        }

        private int someNumber() {
            List<Integer> numbers =
                    List.copyOf(VersionRecords.all(streams()).byNumber().keySet());
            return numbers.get(random.nextInt(numbers.size()));
        }

        private String policy() {
            return random.nextBoolean()
                    ? "compatible"
                    : ConfigChoice.configValues(TopologyPolicy.values()).get(random.nextInt(3));
        }

        private Topology topology() {
            List<String> words = new ArrayList<>(List.of("a"));
            OPTIONAL_TOPICS.stream().filter(topic -> random.nextBoolean()).forEach(words::add);
            return TopologyNotation.topology(0, TopologyNotation.subtopology("0", words));
        }

        private StreamsGroup streams() {
            return StreamsGroup.of(group.group());
        }
    }
}
