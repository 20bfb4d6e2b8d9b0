package io.muster.core.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.GroupEngine;
import io.muster.core.collection.Partitions;
import io.muster.core.limit.RefusalCause;
import io.muster.core.message.Arrival;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat.Sender;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.message.StreamsHeartbeat.OwnedTasks;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.LeaderMemory;
import io.muster.core.topology.Topologies;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.topic.TopicCatalogue;
import io.muster.core.value.topology.Topology;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StreamsHeartbeatValidationTest {
    private static final Partitions<String> NONE = Partitions.none();
    private static final OwnedTasks NO_TASKS = new OwnedTasks(NONE, NONE, NONE);
    private static final Topology TOPOLOGY = TopologyNotation.topology(0, TopologyNotation.subtopology("0", "foo"));

    @Test
    void refusal_ofSoundJoin_isEmpty() {
        assertThat(StreamsHeartbeatValidation.refusal(join("m", 60_000, NO_TASKS, TOPOLOGY), Topologies.NONE))
                .isEmpty();
    }

    @Test
    void refusal_ofJoin_followsKafkasOrder() {
        OwnedTasks some = new OwnedTasks(Partitions.of("0", 0), NONE, NONE);

        assertThat(message(join("", -1, some, null))).isEqualTo("MemberId can't be empty.");
        assertThat(message(join("m", -1, some, null)))
                .isEqualTo("RebalanceTimeoutMs must be provided in first request.");
        assertThat(message(join("m", 1, some, null))).isEqualTo("ActiveTasks must be empty when (re-)joining.");
        assertThat(message(join("m", 1, OwnedTasks.UNCHANGED, null)))
                .isEqualTo("ActiveTasks must be empty when (re-)joining.");
        assertThat(message(join("m", 1, NO_TASKS, null))).isEqualTo("Topology must be non-null when (re-)joining.");
    }

    @Test
    void refusal_ofChangelogWithCount_isAnInvalidTopology() {
        // Given
        Topology counted = TopologyNotation.topology(0, TopologyNotation.subtopology("0", "foo", "+log=3"));

        // When
        Refused refused = StreamsHeartbeatValidation.refusal(join("m", 1, NO_TASKS, counted), Topologies.NONE)
                .orElseThrow();

        // Then
        assertThat(refused)
                .isEqualTo(new Refused(
                        GroupError.STREAMS_INVALID_TOPOLOGY,
                        "Changelog topic log must have an undefined partition count, but it is set to 3."));
    }

    @Test
    void refusal_ofRepartitionWithNegativeCountOrGivenTwice_namesIt() {
        assertThat(message(join("m", 1, NO_TASKS, TopologyNotation.parse(0, "0(foo >rep) 1(*rep=-1)"))))
                .isEqualTo("Repartition topic rep must have a partition count of 0 or more, but it is set to -1.");
        assertThat(message(join("m", 1, NO_TASKS, TopologyNotation.parse(0, "0(foo >rep) 1(*rep *rep)"))))
                .isEqualTo("Repartition topic rep is given twice.");
    }

    @Test
    void refusal_ofAmbiguousTopologies_saysWhatIsTwiceOrBeyond() {
        assertThat(refusal(TopologyNotation.topology(-1, TopologyNotation.subtopology("0", "foo"))))
                .contains(GroupError.INVALID_REQUEST);
        assertThat(refusal(TopologyNotation.topology(
                        0, TopologyNotation.subtopology("0", "foo"), TopologyNotation.subtopology("0", "bar"))))
                .contains(GroupError.STREAMS_INVALID_TOPOLOGY);
        assertThat(refusal(TopologyNotation.topology(0, TopologyNotation.subtopology("0", "foo", "+log", "+log"))))
                .contains(GroupError.STREAMS_INVALID_TOPOLOGY);
        assertThat(refusal(TopologyNotation.topology(0, TopologyNotation.subtopology("0", "__consumer_offsets"))))
                .contains(GroupError.STREAMS_INVALID_TOPOLOGY);
    }

    @Test
    void refusal_ofLaterHeartbeat_knowsEpochsAndHalfTasks() {
        assertThat(message(beat(-3, null, OwnedTasks.UNCHANGED, null)))
                .isEqualTo("MemberEpoch is -3, but must be greater than or equal to -2.");
        assertThat(message(beat(-2, null, OwnedTasks.UNCHANGED, null))).isEqualTo("InstanceId can't be null.");
        assertThat(message(beat(1, " ", OwnedTasks.UNCHANGED, null))).isEqualTo("InstanceId can't be empty.");
        assertThat(message(beat(1, null, new OwnedTasks(NONE, null, null), null)))
                .isEqualTo("If one task-type is non-null, all must be non-null.");
        assertThat(message(beat(1, null, OwnedTasks.UNCHANGED, TOPOLOGY)))
                .isEqualTo("Topology can only be provided when (re-)joining.");
    }

    @Test
    void heartbeat_toConsumerGroup_findsNoStreamsGroup() {
        // Given
        GroupEngine engine = GroupEngine.create();
        Group consumers = engine.evolve(Group.absent("g"), new ConsumerGroupRecord.GroupSet(1, 1, 0));
        DecisionContext context =
                new DecisionContext(1, TopicCatalogue.EMPTY, CoordinatorConfig.defaults("blue"), LeaderMemory.UNKNOWN);

        // When
        var decision = engine.decide(
                consumers, List.of(new Arrival(join("m", 1, NO_TASKS, TOPOLOGY), 1, "fresh", true)), context);

        // Then
        assertThat(decision.replies().get(0).response())
                .isEqualTo(new Refused(GroupError.GROUP_ID_NOT_FOUND, "Group g is not a streams group."));
        assertThat(decision.records()).isEmpty();
        assertThat(decision.effects()).isEmpty();
    }

    @Test
    void describe_ofAnAbsentGroup_saysSoInItsCauseAndItsMessage() {
        DecisionContext context =
                new DecisionContext(1, TopicCatalogue.EMPTY, CoordinatorConfig.defaults("blue"), LeaderMemory.UNKNOWN);
        Arrival describe = new Arrival(new GroupCommand.Describe("g", GroupType.STREAMS), 1, "fresh", true);

        var decision = GroupEngine.create().decide(Group.absent("g"), List.of(describe), context);

        Refused refused = (Refused) decision.replies().get(0).response();
        assertThat(refused.cause()).isEqualTo(RefusalCause.Other.NO_SUCH_GROUP);
        assertThat(refused.message()).endsWith(" not found.");
    }

    private static Optional<GroupError> refusal(Topology topology) {
        return StreamsHeartbeatValidation.refusal(join("m", 1, NO_TASKS, topology), Topologies.NONE)
                .map(Refused::error);
    }

    private static String message(StreamsHeartbeat heartbeat) {
        return StreamsHeartbeatValidation.refusal(heartbeat, Topologies.NONE)
                .orElseThrow()
                .message();
    }

    private static StreamsHeartbeat join(
            String memberId, int rebalanceTimeoutMillis, OwnedTasks tasks, @Nullable Topology topology) {
        return heartbeat(memberId, 0, null, rebalanceTimeoutMillis, tasks, topology);
    }

    private static StreamsHeartbeat beat(
            int epoch, @Nullable String instanceId, OwnedTasks tasks, @Nullable Topology topology) {
        return heartbeat("m", epoch, instanceId, -1, tasks, topology);
    }

    private static StreamsHeartbeat heartbeat(
            String memberId,
            int epoch,
            @Nullable String instanceId,
            int rebalanceTimeoutMillis,
            OwnedTasks tasks,
            @Nullable Topology topology) {
        return new StreamsHeartbeat(
                new Sender(
                        "g", memberId, epoch, instanceId, null, rebalanceTimeoutMillis, new ClientInfo("c", "/h"), 1),
                0,
                topology,
                tasks,
                new StreamsHeartbeat.ProcessDetails("p", null, new TreeMap<>()),
                new StreamsHeartbeat.OffsetReport(null, null),
                false);
    }
}
