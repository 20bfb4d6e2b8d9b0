package io.muster.gateway.kafka.api.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.message.Command;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.ObservedGroup;
import io.muster.core.message.Response;
import io.muster.core.value.GroupError;
import io.muster.gateway.coordinator.ObservedGroups;
import io.muster.gateway.kafka.api.GroupOwner;
import io.muster.gateway.kafka.api.classic.ClassicTraffic.Forwarded;
import io.muster.gateway.message.EmbeddedBytes;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ClassicTrafficTest {
    private static final int GENERATION = 4;

    private final Shard coordinator = new Shard();
    private final ClassicTraffic traffic = new ClassicTraffic(coordinator);
    private boolean claimedAtBroker;
    private boolean emptyAtBroker;
    private final ClaimLookup claims = (groupId, orJustLeft) ->
            CompletableFuture.completedFuture(claimedAtBroker || (orJustLeft && emptyAtBroker));

    @Test
    void answers_ofAGroupOnTheBrokers_areKeptAndNoted() {
        // When
        assertThat(join("consumer").answered().apply(joined(Errors.NONE))).isEmpty();
        assertThat(sync().answered().apply(synced(Errors.NONE))).isEmpty();
        assertThat(heartbeat().answered().apply(heartbeatResponse(Errors.NONE))).isEmpty();

        // Then
        assertThat(seen().members()).singleElement().satisfies(member -> {
            assertThat(member.memberId()).isEqualTo("m");
            assertThat(member.generation()).isEqualTo(GENERATION);
            assertThat(member.assigned()).isEqualTo(Partitions.of("t", 0));
            assertThat(member.subscription().topics()).containsExactly("t");
            assertThat(member.subscription().profile().protocols()).containsExactly("chosen", "preferred");
        });
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "GROUP_AUTHORIZATION_FAILED",
                "UNKNOWN_MEMBER_ID",
                "ILLEGAL_GENERATION",
                "INCONSISTENT_GROUP_PROTOCOL"
            })
    void refusals_ofTheBroker_areKeptAndPlantNothing(Errors error) {
        // When
        assertThat(join("consumer").answered().apply(joined(error))).isEmpty();
        assertThat(sync().answered().apply(synced(error))).isEmpty();
        assertThat(heartbeat().answered().apply(heartbeatResponse(error))).isEmpty();

        // Then
        assertThat(seen()).isEqualTo(ObservedGroup.NOTHING);
    }

    @Test
    void placeholder_isNeitherAMemberNorTheLeaderOfAGeneration() {
        // Given
        String placeholder = "muster-blue.placeholder-" + new UUID(1, 2);
        JoinGroupResponseData toLeader = joined(Errors.NONE).setLeader("m");
        toLeader.members().add(new JoinGroupResponseMember().setMemberId(placeholder));
        toLeader.members().add(new JoinGroupResponseMember().setMemberId("m"));
        JoinGroupResponseData expected =
                joined(Errors.NONE).setLeader("m").setMembers(List.of(new JoinGroupResponseMember().setMemberId("m")));

        // Then
        assertThat(join("consumer").answered().apply(toLeader)).contains(expected);
        assertThat(join("consumer").answered().apply(joined(Errors.NONE).setLeader(placeholder)))
                .contains(joined(Errors.NONE).setLeader(""));
    }

    @Test
    void join_ofAnotherProtocolType_isNotNoted() {
        // When
        assertThat(join("connect").answered().apply(joined(Errors.NONE))).isEmpty();

        // Then
        assertThat(seen()).isEqualTo(ObservedGroup.NOTHING);
    }

    @Test
    void join_makesTheGroupInconclusiveUntilItIsAnswered() {
        // When
        Forwarded join = join("consumer");

        // Then
        assertThat(seen().conclusive()).isFalse();
        assertThat(join.answered().apply(joined(Errors.MEMBER_ID_REQUIRED).setGenerationId(-1)))
                .isEmpty();
        assertThat(seen().conclusive()).isTrue();
        assertThat(seen().members()).singleElement().returns(-1, ObservedGroup.Member::generation);
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, NOT_COORDINATOR",
        "UNKNOWN_MEMBER_ID, NOT_COORDINATOR",
        "INCONSISTENT_GROUP_PROTOCOL, NOT_COORDINATOR",
        "MEMBER_ID_REQUIRED, MEMBER_ID_REQUIRED",
        "GROUP_AUTHORIZATION_FAILED, GROUP_AUTHORIZATION_FAILED"
    })
    void join_answeredAfterTheInterception_keepsItsIdAndLearnsNoGeneration(Errors ofBroker, Errors expected) {
        // Given
        Forwarded join = join("consumer");
        coordinator.owns = true;

        // When
        JoinGroupResponseData answer =
                (JoinGroupResponseData) join.answered().apply(joined(ofBroker)).orElse(joined(ofBroker));

        // Then
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(expected);
        assertThat(answer.memberId()).isEqualTo("m");
        assertThat(answer.generationId()).isEqualTo(-1);
        assertThat(seen()).isEqualTo(ObservedGroup.NOTHING);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "UNKNOWN_MEMBER_ID"})
    void sync_answeredAfterTheInterception_givesNoAssignment(Errors ofBroker) {
        // Given
        Forwarded sync = sync();
        coordinator.owns = true;

        // Then
        assertThat(sync.answered().apply(synced(ofBroker))).contains(synced(Errors.REBALANCE_IN_PROGRESS));
        assertThat(seen()).isEqualTo(ObservedGroup.NOTHING);
    }

    @Test
    void heartbeat_answeredAfterTheMembersWereRemoved_isToldToRejoin() {
        // Given
        Forwarded heartbeat = heartbeat();
        coordinator.owns = true;

        // Then
        assertThat(heartbeat.answered().apply(heartbeatResponse(Errors.UNKNOWN_MEMBER_ID)))
                .contains(heartbeatResponse(Errors.REBALANCE_IN_PROGRESS));
        assertThat(heartbeat.answered().apply(heartbeatResponse(Errors.NONE))).isEmpty();
    }

    @Test
    void join_thatAClaimMayHaveRefused_whileNobodyKnowsWhoseTheGroupIs_isTriedAgain() {
        // Given
        coordinator.isKnown = false;

        // Then
        assertThat(join("consumer").answered().apply(joined(Errors.INCONSISTENT_GROUP_PROTOCOL)))
                .contains(joined(Errors.COORDINATOR_NOT_AVAILABLE));
    }

    @Test
    void join_thatAClaimMayHaveRefused_justAfterADowngrade_isTriedAgain() {
        // Given
        coordinator.observedGroups().released("g");

        // Then
        assertThat(join("consumer").answered().apply(joined(Errors.INCONSISTENT_GROUP_PROTOCOL)))
                .contains(joined(Errors.COORDINATOR_NOT_AVAILABLE));
    }

    @ParameterizedTest
    @CsvSource({
        "GROUP_ID_NOT_FOUND, INCONSISTENT_GROUP_PROTOCOL",
        "UNKNOWN_MEMBER_ID, COORDINATOR_NOT_AVAILABLE",
        "COORDINATOR_NOT_AVAILABLE, COORDINATOR_NOT_AVAILABLE"
    })
    void join_thatANewClaimMayHaveRefused_isTriedAgain_unlessTheCoordinatorHasNoSuchGroup(
            GroupError ofCoordinator, Errors expected) {
        // Given
        coordinator.answer = new Response.Refused(ofCoordinator, "");

        // Then
        assertThat(join("consumer").review(joined(Errors.INCONSISTENT_GROUP_PROTOCOL)))
                .isCompletedWithValue(joined(expected));
    }

    @Test
    void join_thatTheClaimOfALostClusterHasRefused_isTriedAgain() {
        // Given
        coordinator.answer = new Response.Refused(GroupError.GROUP_ID_NOT_FOUND, "");
        claimedAtBroker = true;

        // Then
        assertThat(join("consumer").review(joined(Errors.INCONSISTENT_GROUP_PROTOCOL)))
                .isCompletedWithValue(joined(Errors.COORDINATOR_NOT_AVAILABLE));
    }

    @ParameterizedTest
    @CsvSource({"connect, INCONSISTENT_GROUP_PROTOCOL", "consumer, GROUP_AUTHORIZATION_FAILED"})
    void join_thatIsRefusedOtherwise_asksNoCoordinator(String protocolType, Errors error) {
        assertThat(join(protocolType).review(joined(error))).isCompletedWithValue(joined(error));
    }

    @ParameterizedTest
    @CsvSource({"false, true, NOT_COORDINATOR", "false, false, UNKNOWN_MEMBER_ID", "true, true, UNKNOWN_MEMBER_ID"})
    void memberThatTheBrokerDoesNotKnow_keepsItsId_onlyIfAClaimedGroupMayBeMusters(
            boolean ownershipKnown, boolean claimed, Errors expected) {
        // Given
        coordinator.isKnown = ownershipKnown;
        claimedAtBroker = claimed;
        emptyAtBroker = !claimed;

        // Then
        assertThat(heartbeat().review(heartbeatResponse(Errors.UNKNOWN_MEMBER_ID)))
                .isCompletedWithValue(heartbeatResponse(expected));
        assertThat(sync().review(synced(Errors.UNKNOWN_MEMBER_ID))).isCompletedWithValue(synced(expected));
    }

    @Test
    void heartbeats_ofOneGeneration_remindTheLeaderOnce_andDoNotWaitForIt() {
        for (int beat = 0; beat < 3; beat++) {
            assertThat(heartbeat().answered().apply(heartbeatResponse(Errors.NONE)))
                    .isEmpty();
        }

        assertThat(coordinator.reminders).isEqualTo(1);
    }

    private ObservedGroup seen() {
        return coordinator.observedGroups().of("g");
    }

    private Forwarded join(String protocolType) {
        JoinGroupRequestData join = new JoinGroupRequestData()
                .setGroupId("g")
                .setMemberId("m")
                .setSessionTimeoutMs(10_000)
                .setProtocolType(protocolType);
        for (String name : List.of("preferred", "chosen")) {
            join.protocols()
                    .add(new JoinGroupRequestProtocol().setName(name).setMetadata(EmbeddedBytes.subscription(3)));
        }
        return traffic.join(join, (short) 9, "", claims);
    }

    private Forwarded sync() {
        return traffic.sync(
                new SyncGroupRequestData().setGroupId("g").setMemberId("m").setGenerationId(GENERATION),
                (short) 5,
                claims);
    }

    private Forwarded heartbeat() {
        return traffic.heartbeat(
                new HeartbeatRequestData().setGroupId("g").setMemberId("m").setGenerationId(GENERATION),
                (short) 4,
                claims);
    }

    private static JoinGroupResponseData joined(Errors error) {
        JoinGroupResponseData answer =
                new JoinGroupResponseData().setErrorCode(error.code()).setMemberId("m");
        return error == Errors.NONE
                ? answer.setGenerationId(GENERATION).setProtocolName("chosen")
                : answer.setProtocolName(null);
    }

    private static SyncGroupResponseData synced(Errors error) {
        return new SyncGroupResponseData()
                .setErrorCode(error.code())
                .setAssignment(error == Errors.NONE ? EmbeddedBytes.assignment(0, 0) : new byte[0]);
    }

    private static HeartbeatResponseData heartbeatResponse(Errors error) {
        return new HeartbeatResponseData().setErrorCode(error.code());
    }

    private static final class Shard extends GroupOwner {
        private final ObservedGroups observed = new ObservedGroups(() -> 0);
        private boolean owns;
        private int reminders;
        private boolean isKnown = true;
        private @Nullable Response answer;

        @Override
        public boolean owns(String groupId) {
            return owns;
        }

        @Override
        public boolean ownershipKnown(String groupId) {
            return isKnown;
        }

        @Override
        public ObservedGroups observedGroups() {
            return observed;
        }

        @Override
        public CompletableFuture<Response> submit(Command command) {
            if (command instanceof GroupCommand.TryAdoption) {
                reminders++;
                return new CompletableFuture<>();
            }
            assertThat(answer)
                    .as("passed traffic asks no coordinator: %s", command)
                    .isNotNull();
            return CompletableFuture.completedFuture(answer);
        }
    }
}
