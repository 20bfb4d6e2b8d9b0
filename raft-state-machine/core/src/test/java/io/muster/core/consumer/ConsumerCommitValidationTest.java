package io.muster.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.GroupStory;
import io.muster.core.SampleCommits;
import io.muster.core.collection.Partitions;
import io.muster.core.group.CommitValidation;
import io.muster.core.message.CommitCommand.Admit;
import io.muster.core.message.CommitCommand.AdmitFetch;
import io.muster.core.message.CommitCommand.Kind;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.ConsumerGroupRecord.CurrentSet;
import io.muster.core.message.ConsumerGroupRecord.GroupSet;
import io.muster.core.message.ConsumerGroupRecord.MemberSet;
import io.muster.core.message.MemberProfile;
import io.muster.core.message.Response.CommitRefused;
import io.muster.core.state.Group;
import io.muster.core.state.LeaderMemory;
import io.muster.core.value.GroupError;
import io.muster.core.value.member.ClientInfo;
import io.muster.core.value.topic.TopicInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ConsumerCommitValidationTest {
    private static final UUID FOO = GroupStory.idOf("foo");

    /** Member m at epoch 7; it has had partition 0 since epoch 3, and partition 1 since epoch 6. */
    private static final Group GROUP = Group.absent("g")
            .withTopicBasis(new TreeMap<>(Map.of("foo", new TopicInfo("foo", FOO, 3))))
            .withTyped(ConsumerGroup.NEW
                    .withStatus(new GroupSet(7, 7, 0))
                    .withMembers(ConsumerMembers.NONE
                            .with(new MemberSet(
                                    new MemberProfile.Details("m", null, null, new ClientInfo("", ""), 1),
                                    List.of("foo"),
                                    "",
                                    null))
                            .with(new CurrentSet(
                                    "m",
                                    7,
                                    6,
                                    Partitions.of(FOO, 0),
                                    Partitions.of(FOO, 1),
                                    new TreeMap<>(Map.of(3, Partitions.of(FOO, 0), 6, Partitions.of(FOO, 1)))))));

    @Test
    void validate_withCurrentEpoch_admitsAnyPartition() {
        assertThat(validate("m", 7, Kind.PLAIN, 9, 2)).isEmpty();
    }

    @Test
    void validate_withCurrentEpoch_ofAMemberOnItsWayToTheTarget_admitsWhatItHas() {
        Group behind = GROUP.withTyped(ConsumerGroup.of(GROUP).withStatus(new GroupSet(8, 8, 0)));

        assertThat(CommitValidation.validate(behind, LeaderMemory.UNKNOWN, commit("m", 7, Kind.PLAIN, 9, 0)))
                .isEmpty();
        assertThat(CommitValidation.validate(behind, LeaderMemory.UNKNOWN, commit("m", 7, Kind.PLAIN, 9, 1)))
                .isEmpty();
        assertThat(CommitValidation.validate(behind, LeaderMemory.UNKNOWN, commit("m", 7, Kind.PLAIN, 9, 2))
                        .map(CommitRefused::error))
                .contains(GroupError.STALE_MEMBER_EPOCH);
    }

    @Test
    void validate_withCurrentEpoch_ofAMemberOnItsWayToTheTarget_admitsWhatNobodyReads() {
        Group behind = GROUP.withTyped(ConsumerGroup.of(GROUP).withStatus(new GroupSet(8, 8, 0)));
        Admit unread = SampleCommits.admit("a", "connection", "m", 7, new TopicPartition("bar", 0));

        assertThat(CommitValidation.validate(behind, LeaderMemory.UNKNOWN, unread))
                .isEmpty();
    }

    @Test
    void validate_withOlderEpoch_admitsWhatTheMemberHasHadSince() {
        assertThat(validate("m", 3, Kind.PLAIN, 9, 0)).isEmpty();
        assertThat(validate("m", 6, Kind.PLAIN, 9, 1)).isEmpty();
        assertThat(validate("m", 5, Kind.PLAIN, 9, 1)).contains(GroupError.STALE_MEMBER_EPOCH);
        assertThat(validate("m", 2, Kind.PLAIN, 9, 0)).contains(GroupError.STALE_MEMBER_EPOCH);
        assertThat(validate("m", 6, Kind.PLAIN, 9, 2)).contains(GroupError.STALE_MEMBER_EPOCH);
    }

    @Test
    void validate_withNewerEpoch_isStale() {
        assertThat(validate("m", 8, Kind.PLAIN, 9, 0)).contains(GroupError.STALE_MEMBER_EPOCH);
    }

    @Test
    void validate_transactional_saysIllegalGenerationBelowVersionSix() {
        assertThat(validate("m", 8, Kind.TRANSACTIONAL, 4, 0)).contains(GroupError.ILLEGAL_GENERATION);
        assertThat(validate("m", 8, Kind.TRANSACTIONAL, 6, 0)).contains(GroupError.STALE_MEMBER_EPOCH);
    }

    @Test
    void validate_withoutMember_isUnknownUnlessTransactionalOrEmpty() {
        assertThat(validate("", -1, Kind.PLAIN, 9, 0)).contains(GroupError.UNKNOWN_MEMBER_ID);
        assertThat(validate("", -1, Kind.TRANSACTIONAL, 4, 0)).isEmpty();
        assertThat(CommitValidation.validate(
                        Group.absent("g").withTyped(ConsumerGroup.NEW),
                        LeaderMemory.UNKNOWN,
                        commit("", -1, Kind.PLAIN, 9, 0)))
                .isEmpty();
    }

    @Test
    void validate_ofOldVersion_isUnsupportedForMembersOnly() {
        assertThat(validate("m", 7, Kind.PLAIN, 8, 0)).contains(GroupError.UNSUPPORTED_VERSION);
        assertThat(validate("n", 7, Kind.PLAIN, 8, 0)).contains(GroupError.UNKNOWN_MEMBER_ID);
    }

    @Test
    void validateFetch_followsTheMemberEpoch() {
        assertThat(fetch("m", 7)).isEmpty();
        assertThat(fetch("m", 6)).contains(GroupError.STALE_MEMBER_EPOCH);
        assertThat(fetch("n", 7)).contains(GroupError.UNKNOWN_MEMBER_ID);
        assertThat(fetch("", -1)).isEmpty();
    }

    private static Optional<GroupError> validate(String memberId, int epoch, Kind kind, int version, int partition) {
        return CommitValidation.validate(GROUP, LeaderMemory.UNKNOWN, commit(memberId, epoch, kind, version, partition))
                .map(CommitRefused::error);
    }

    private static Admit commit(String memberId, int epoch, Kind kind, int version, int partition) {
        return SampleCommits.ofKind(memberId, epoch, kind, version, Set.of(new TopicPartition("foo", partition)));
    }

    private static Optional<GroupError> fetch(String memberId, int epoch) {
        return CommitValidation.validate(GROUP.typed(), new AdmitFetch("g", memberId, epoch));
    }
}
