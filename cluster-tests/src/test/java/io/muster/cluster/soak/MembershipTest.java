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

        membership.told(fenced("smaller"));

        assertViolation();
    }

    @Test
    void fence_forAnEpochThatTheCoordinatorHasLost_isNeverExcused() {
        joinAtTheSecondTry();
        membership.heardNothing();
        membership.heardNothing();

        membership.told(fenced("greater"));

        assertViolation();
    }

    @Test
    void fence_afterTwoUnansweredHeartbeats_isExcused() {
        membership.told(accepted());
        membership.heardNothing();
        membership.heardNothing();

        membership.told(fenced("smaller"));

        violations.assertNone();
    }

    @Test
    void fence_afterOneUnansweredHeartbeat_isAViolation() {
        membership.told(accepted());
        membership.heardNothing();

        membership.told(fenced("smaller"));

        assertViolation();
    }

    private void joinAtTheSecondTry() {
        membership.heardNothing();
        membership.told(accepted());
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
