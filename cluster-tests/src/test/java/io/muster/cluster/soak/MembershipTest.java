package io.muster.cluster.soak;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.muster.cluster.soak.Membership.Sent;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Which fences the soak excuses. */
class MembershipTest {
    private static final Sent OWNING = new Sent(0, true);
    private static final Sent OWNING_NOTHING = new Sent(0, false);
    private static final Sent AFTER_RECOVERY = new Sent(1, true);

    private final Violations violations = new Violations();
    private final Membership membership = new Membership("m", violations, () -> 0);

    @Test
    void fence_whileAJoinMayStillArrive_isExcused() {
        joinAtTheSecondTry();
        membership.told(OWNING, accepted());

        membership.told(OWNING, fenced("smaller"));

        violations.assertNone();
    }

    @Test
    void fence_ofTheFirstHeartbeatAfterARecovery_isExcused() {
        joinAtTheSecondTry();

        membership.told(AFTER_RECOVERY, fenced("smaller"));

        violations.assertNone();
    }

    @Test
    void fence_onceAHeartbeatWasAcceptedAfterARecovery_isAViolation() {
        joinAtTheSecondTry();
        membership.told(AFTER_RECOVERY, accepted());

        membership.told(AFTER_RECOVERY, fenced("smaller"));

        assertViolation();
    }

    @Test
    void fence_ofAMemberWithoutPartitions_isNotExcusedByOneJoin() {
        joinAtTheSecondTry();

        membership.told(OWNING_NOTHING, fenced("smaller"));

        assertViolation();
    }

    @Test
    void fence_forAnEpochThatTheCoordinatorHasLost_isNeverExcused() {
        joinAtTheSecondTry();
        membership.heardNothing(0);
        membership.heardNothing(0);

        membership.told(OWNING, fenced("greater"));

        assertViolation();
    }

    @Test
    void fence_afterTwoUnansweredHeartbeats_isExcused() {
        membership.told(OWNING_NOTHING, accepted());
        membership.heardNothing(0);
        membership.heardNothing(0);

        membership.told(OWNING, fenced("smaller"));

        violations.assertNone();
    }

    @Test
    void fence_afterOneUnansweredHeartbeat_isAViolation() {
        membership.told(OWNING_NOTHING, accepted());
        membership.heardNothing(0);

        membership.told(OWNING, fenced("smaller"));

        assertViolation();
    }

    private void joinAtTheSecondTry() {
        membership.heardNothing(0);
        membership.told(OWNING_NOTHING, accepted());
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
