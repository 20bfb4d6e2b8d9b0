package io.muster.cluster.soak;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Which fences the soak excuses. */
class MembershipTest {
    private final Violations violations = new Violations();
    private final Membership membership = new Membership("m", violations, () -> 0);

    @Test
    void fence_afterAJoinThatWasGivenUp_isAViolation() {
        joinAtTheSecondTry();

        membership.onResponse(fenced("smaller"));

        assertViolation();
    }

    @Test
    void fence_forAnEpochThatTheCoordinatorHasLost_isNeverExcused() {
        joinAtTheSecondTry();
        membership.onNoResponse();
        membership.onNoResponse();

        membership.onResponse(fenced("greater"));

        assertViolation();
    }

    @Test
    void fence_afterTwoUnansweredHeartbeats_isExcused() {
        membership.onResponse(accepted());
        membership.onNoResponse();
        membership.onNoResponse();

        membership.onResponse(fenced("smaller"));

        violations.assertNone();
    }

    @Test
    void fence_afterOneUnansweredHeartbeat_isAViolation() {
        membership.onResponse(accepted());
        membership.onNoResponse();

        membership.onResponse(fenced("smaller"));

        assertViolation();
    }

    private void joinAtTheSecondTry() {
        membership.onNoResponse();
        membership.onResponse(accepted());
    }

    private void assertViolation() {
        assertThatThrownBy(violations::assertNone).hasMessageContaining("m was told FENCED_MEMBER_EPOCH at epoch 2");
    }

    private static ConsumerGroupHeartbeatResponseData accepted() {
        return new ConsumerGroupHeartbeatResponseData().setMemberEpoch(2);
    }

    private static ConsumerGroupHeartbeatResponseData fenced(String how) {
        return new ConsumerGroupHeartbeatResponseData()
                .setErrorCode(Errors.FENCED_MEMBER_EPOCH.code())
                .setErrorMessage("The consumer group member has a " + how + " member epoch (2)");
    }
}
