package io.muster.cluster.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.kafka.RawKafka;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.testing.SideBySide.Scene;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The part of {@link ClaimContract} in which the claim's assignment changes, and that must never look like a lost claim (ADR 3). */
interface AssignmentContract {
    /** The claims of a cluster named blue. */
    Claims blue();

    /** A new connection to the broker. */
    RawKafka connection();

    @Scene
    default void assignment_costsARebalanceOnlyWhenItChanges_andMayBeInterruptedAnywhere() throws InterruptedException {
        ClaimIdentity first = blue().take("assigned");
        try (RawKafka broker = connection()) {
            Offsets offsets = new Offsets(broker);

            // A change takes one generation, and is a fence.
            ClaimIdentity second = assigned("assigned", first, 1);
            assertThat(second.generation()).isEqualTo(first.generation() + 1);
            assertThat(offsets.commit("assigned", first, 1)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);

            // The same partitions take none.
            ClaimIdentity third = assigned("assigned", second, 1);
            assertThat(third.generation()).isEqualTo(second.generation());

            // The report of a change is lost.
            assigned("assigned", third, 2);
            ClaimIdentity fourth = assigned("assigned", third, 2);

            // The gateway dies before it syncs.
            assertThat(ClassicMember.rejoin(broker, "assigned", "muster-blue", fourth))
                    .isEqualTo(Errors.NONE);
            ClaimIdentity fifth = assigned("assigned", fourth, 3);
            assertThat(offsets.commit("assigned", fifth, 2)).isEqualTo(Errors.NONE);

            // A real gap is still noticed, also after the new claim has changed its assignment.
            blue().leave("assigned", fifth);
            assigned("assigned", blue().take("assigned"), 3);
            assertThat(blue().assign("assigned", fifth, 3).continues(fifth)).isFalse();
        }
    }

    @Test
    default void assignment_thatTheBrokerCannotStore_leavesAWorkingClaim() throws InterruptedException {
        // Given
        ClaimIdentity old = blue().take("too-large");

        // When
        BrokerOutcome.Fenced fenced = blue().assign("too-large", old, 300_000);

        // Then
        assertThat(fenced.assigned()).isFalse();
        assertThat(fenced.continues(old)).isTrue();
        try (RawKafka broker = connection()) {
            assertThat(new Offsets(broker).commit("too-large", fenced.identity(), 1))
                    .isEqualTo(Errors.NONE);
        }
    }

    @Scene
    default void claim_ofAnOlderRelease_isRecognized_fenced_andAssigned() throws InterruptedException {
        // Given
        try (RawKafka broker = connection()) {
            ClaimIdentity older = ClassicMember.enterAsOlderClaim(broker, "older", "muster-blue", 'x');

            // Then its mark is another cluster's, unless the member is on record
            assertThat(blue().run("older", new BrokerOperation.Join(Claims.SESSION_MILLIS))
                            .outcome())
                    .isInstanceOfSatisfying(
                            BrokerOutcome.OwnedElsewhere.class,
                            elsewhere -> assertThat(elsewhere.detail()).contains("mark x"));
            assigned("older", blue().fence("older", older), 1);
        }
    }

    private ClaimIdentity assigned(String groupId, ClaimIdentity replaced, int partitions) throws InterruptedException {
        BrokerOutcome.Fenced fenced = blue().assign(groupId, replaced, partitions);
        assertThat(fenced.assigned() && fenced.continues(replaced))
                .as("%s after %s", fenced, replaced)
                .isTrue();
        return fenced.identity();
    }
}
