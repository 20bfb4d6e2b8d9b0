package io.muster.cluster.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.RawKafka;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.GroupCommand;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.classic.ClassicMembers;
import io.muster.testing.SideBySide.Scene;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The part of {@link ClaimContract} in which the claim and classic members change places (ADR 15). */
interface MigrationContract {
    /** The claims of a cluster named blue. */
    Claims blue();

    /** A new connection to the broker. */
    RawKafka connection();

    @Test
    default void takeOver_fencesTheClassicMember_andDoesNotWaitForTheInitialDelay() throws InterruptedException {
        // Given
        try (RawKafka broker = connection()) {
            ClaimIdentity classic = ClassicMember.enter(broker, "upgraded", "one", "range");

            // When
            Claims.Ended ended = blue().run("upgraded", takeOverOf("one"));

            // Then
            ClaimIdentity claim = ((BrokerOutcome.Joined) ended.outcome()).identity();
            assertThat(ended.locked()).as("the join had to wait").isFalse();
            assertThat(claim.generation()).isEqualTo(classic.generation() + 2);
            assertThat(ClassicMember.instancesIn(broker, "upgraded")).containsExactly("muster-blue");
            assertThat(new Offsets(broker).commit("upgraded", classic, 1)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(ClassicMember.askForId(broker, "upgraded", "range"))
                    .isEqualTo(Errors.INCONSISTENT_GROUP_PROTOCOL);
        }
    }

    @Scene
    default void takeOver_afterAGatewayDiedInTheMiddleOfOne_goesOnWithItsPlaceholder() throws InterruptedException {
        // Given
        try (RawKafka broker = connection()) {
            ClaimIdentity placeholder =
                    ClassicMember.enter(broker, "resumed", "muster-blue.placeholder", "muster-blue");

            // When
            BrokerOutcome outcome = blue().run("resumed", takeOverOf("gone")).outcome();

            // Then
            assertThat(((BrokerOutcome.Joined) outcome).identity().generation())
                    .isEqualTo(placeholder.generation() + 1);
            assertThat(ClassicMember.instancesIn(broker, "resumed")).containsExactly("muster-blue");
        }
    }

    @Scene
    default void takeOver_ofAGroupThatOthersHaveEntered_leavesThemUndisturbed() throws InterruptedException {
        // Given
        try (RawKafka broker = connection()) {
            ClaimIdentity other = ClassicMember.enter(broker, "entered", "other", "range");

            // When
            BrokerOutcome outcome = blue().run("entered", takeOverOf("gone")).outcome();

            // Then
            assertThat(outcome).isInstanceOf(BrokerOutcome.OwnedElsewhere.class);
            assertThat(ClassicMember.instancesIn(broker, "entered")).containsExactly("other");
            assertThat(new Offsets(broker).commit("entered", other, 1)).isEqualTo(Errors.NONE);
        }
    }

    @Scene
    default void leaveForASuccessor_keepsTheGroupFromBeingEmpty_untilItJoins() throws InterruptedException {
        // Given
        ClaimIdentity claim = blue().take("downgraded");
        try (RawKafka broker = connection()) {
            // When
            assertThat(blue().run("downgraded", leaveForOne(claim)).outcome()).isInstanceOf(BrokerOutcome.Left.class);

            // Then
            assertThat(ClassicMember.instancesIn(broker, "downgraded")).containsExactly("muster-blue.placeholder");
            ClaimIdentity classic = ClassicMember.enter(broker, "downgraded", "one", "range");
            assertThat(new Offsets(broker).commit("downgraded", claim, 1)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
            assertThat(new Offsets(broker).commit("downgraded", classic, 1)).isEqualTo(Errors.NONE);
        }
    }

    @Scene
    default void leaveForASuccessor_withAReplacedIdentity_leavesTheClaimUndisturbed() throws InterruptedException {
        // Given
        ClaimIdentity replaced = blue().take("late-leave");
        ClaimIdentity claim = blue().fence("late-leave", replaced);

        // When
        BrokerOutcome outcome = blue().run("late-leave", leaveForOne(replaced)).outcome();

        // Then
        assertThat(outcome).isInstanceOf(BrokerOutcome.Lost.class);
        assertThat(blue().heartbeat("late-leave", claim)).isInstanceOf(BrokerOutcome.HeartbeatOk.class);
    }

    private static BrokerOperation takeOverOf(String instanceId) {
        return new BrokerOperation.TakeOver(
                Claims.SESSION_MILLIS, List.of(new GroupCommand.MemberKey("", instanceId)), ClassicMember.PROTOCOLS);
    }

    private static BrokerOperation leaveForOne(ClaimIdentity claim) {
        return new BrokerOperation.Leave(claim, new ClassicMembers(1, ClassicMember.PROTOCOLS));
    }
}
