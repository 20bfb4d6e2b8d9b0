package io.muster.core.streams.state;

import static io.muster.core.streams.TopologyNotation.subtopology;
import static io.muster.core.streams.TopologyNotation.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.SampleCommits;
import io.muster.core.collection.Partitions;
import io.muster.core.group.CommitValidation;
import io.muster.core.message.CommitCommand.Admit;
import io.muster.core.message.CommitCommand.AdmitFetch;
import io.muster.core.message.CommitCommand.Kind;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.MemberProfile;
import io.muster.core.message.Response.CommitRefused;
import io.muster.core.message.StreamsGroupRecord.CurrentSet;
import io.muster.core.message.StreamsGroupRecord.GroupSet;
import io.muster.core.message.StreamsGroupRecord.MemberSet;
import io.muster.core.state.Group;
import io.muster.core.state.LeaderMemory;
import io.muster.core.topology.Topologies;
import io.muster.core.value.GroupError;
import io.muster.core.value.assignment.TaskAssignment;
import io.muster.core.value.member.ClientInfo;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StreamsCommitValidationTest {
    /** Member m at epoch 5 after 4; it runs task 0 of the subtopology that reads foo. */
    private static final StreamsGroup GROUP = at(5).withTopologies(
                    Topologies.NONE.with(topology(0, subtopology("0", "foo"), subtopology("1", "bar"))))
            .withMembers(StreamsMembers.NONE
                    .with(new MemberSet(
                            new MemberProfile.Details("m", null, null, new ClientInfo("", ""), 1),
                            0,
                            "p",
                            null,
                            new TreeMap<>()))
                    .with(new CurrentSet(
                            "m",
                            5,
                            4,
                            new TaskAssignment(Partitions.of("0", 0), Partitions.none(), Partitions.none()),
                            TaskAssignment.EMPTY)));

    @Test
    void validate_withCurrentEpoch_admitsAnyPartition() {
        assertThat(validate("m", 5, Kind.PLAIN, 9, "other")).isEmpty();
    }

    @Test
    void validate_withCurrentEpoch_ofAMemberOnItsWayToTheTarget_admitsWhatItHas() {
        StreamsGroup behind = GROUP.withStatus(at(6).status());

        assertThat(CommitValidation.validate(
                        Group.absent("g").withTyped(behind),
                        LeaderMemory.UNKNOWN,
                        commit("m", 5, Kind.PLAIN, 9, "foo")))
                .isEmpty();
        assertThat(CommitValidation.validate(
                                Group.absent("g").withTyped(behind),
                                LeaderMemory.UNKNOWN,
                                commit("m", 5, Kind.PLAIN, 9, "bar"))
                        .map(CommitRefused::error))
                .contains(GroupError.STALE_MEMBER_EPOCH);
    }

    @Test
    void validate_withOtherEpoch_isStale() {
        assertThat(validate("m", 6, Kind.PLAIN, 9, "foo")).contains(GroupError.STALE_MEMBER_EPOCH);
        assertThat(validate("m", 3, Kind.PLAIN, 9, "foo")).contains(GroupError.STALE_MEMBER_EPOCH);
    }

    @Test
    void validate_withTheEpochBefore_ofARecordWithoutEpochs_admitsWhatTheMemberHolds() {
        assertThat(validate("m", 4, Kind.PLAIN, 9, "foo")).isEmpty();
        assertThat(validate("m", 4, Kind.PLAIN, 9, "bar")).contains(GroupError.STALE_MEMBER_EPOCH);
    }

    @ParameterizedTest
    @EnumSource
    void validate_withAnOlderEpoch_admitsOnlyTasksHeldSinceThen(Kind kind) {
        TaskAssignment runs = new TaskAssignment(Partitions.of("0", 0), Partitions.of("1", 1), Partitions.none());
        TaskAssignment givesUp = new TaskAssignment(Partitions.of("1", 0), Partitions.none(), Partitions.none());
        StreamsGroup group = GROUP.withMembers(GROUP.members()
                .with(new CurrentSet(
                        "m", 5, 5, runs, givesUp, new TreeMap<>(Map.of(2, runs.active(), 4, givesUp.active())))));
        TopicPartition since2 = new TopicPartition("foo", 0);
        TopicPartition since4 = new TopicPartition("bar", 0);
        TopicPartition standby = new TopicPartition("bar", 1);
        BiPredicate<Integer, Set<TopicPartition>> admits = (epoch, partitions) -> CommitValidation.validate(
                        Group.absent("g").withTyped(group),
                        LeaderMemory.UNKNOWN,
                        SampleCommits.ofKind("m", epoch, kind, 9, partitions))
                .isEmpty();

        assertThat(admits.test(2, Set.of(since2))).isTrue();
        assertThat(admits.test(4, Set.of(since2, since4))).isTrue();
        assertThat(admits.test(1, Set.of(since2))).isFalse();
        assertThat(admits.test(3, Set.of(since2, since4))).isFalse();
        assertThat(admits.test(4, Set.of(standby))).isFalse();
        assertThat(admits.test(-1, Set.of(since2))).isFalse();
        assertThat(admits.test(6, Set.of(since2))).isFalse();
    }

    @Test
    void validate_transactional_saysIllegalGenerationBelowVersionSix() {
        assertThat(validate("m", 6, Kind.TRANSACTIONAL, 4, "foo")).contains(GroupError.ILLEGAL_GENERATION);
        assertThat(validate("m", 6, Kind.TRANSACTIONAL, 6, "foo")).contains(GroupError.STALE_MEMBER_EPOCH);
    }

    @Test
    void validate_withoutMember_isUnknownUnlessTransactionalOrEmpty() {
        assertThat(validate("", -1, Kind.PLAIN, 9, "foo")).contains(GroupError.UNKNOWN_MEMBER_ID);
        assertThat(validate("", -1, Kind.TRANSACTIONAL, 4, "foo")).isEmpty();
        assertThat(CommitValidation.validate(
                        Group.absent("g").withTyped(StreamsGroup.NEW),
                        LeaderMemory.UNKNOWN,
                        commit("", -1, Kind.PLAIN, 9, "foo")))
                .isEmpty();
    }

    @Test
    void validate_ofOldVersion_isUnsupportedForMembersOnly() {
        assertThat(validate("m", 5, Kind.PLAIN, 8, "foo")).contains(GroupError.UNSUPPORTED_VERSION);
        assertThat(validate("n", 5, Kind.PLAIN, 8, "foo")).contains(GroupError.UNKNOWN_MEMBER_ID);
    }

    @Test
    void validateFetch_followsTheMemberEpoch() {
        assertThat(fetch("m", 5)).isEmpty();
        assertThat(fetch("m", 4)).contains(GroupError.STALE_MEMBER_EPOCH);
        assertThat(fetch("n", 5)).contains(GroupError.UNKNOWN_MEMBER_ID);
        assertThat(fetch("", -1)).isEmpty();
    }

    private static StreamsGroup at(int epoch) {
        return StreamsGroup.NEW.withStatus(new GroupSet(epoch, epoch, 0, -1, -1, 0, new TreeMap<>(), ""));
    }

    private static Optional<GroupError> validate(String memberId, int epoch, Kind kind, int version, String topic) {
        return CommitValidation.validate(
                        Group.absent("g").withTyped(GROUP),
                        LeaderMemory.UNKNOWN,
                        commit(memberId, epoch, kind, version, topic))
                .map(CommitRefused::error);
    }

    private static Admit commit(String memberId, int epoch, Kind kind, int version, String topic) {
        return SampleCommits.ofKind(memberId, epoch, kind, version, Set.of(new TopicPartition(topic, 0)));
    }

    private static Optional<GroupError> fetch(String memberId, int epoch) {
        return CommitValidation.validate(GROUP, new AdmitFetch("g", memberId, epoch));
    }
}
