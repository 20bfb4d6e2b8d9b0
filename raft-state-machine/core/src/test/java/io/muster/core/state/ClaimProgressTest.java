package io.muster.core.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.muster.core.limit.RefusalCause;
import io.muster.core.message.BrokerOperation;
import io.muster.core.state.ClaimProgress.FirstJoin;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClaimProgressTest {
    private static final ClaimProgress JOINING = ClaimProgress.IDLE.started(new BrokerOperation.Join(1_000, true));
    private static final FirstJoin LOCKED = FirstJoin.NONE.at(FirstJoin.Stage.LOCKED);

    @Test
    void stageOfAJoin_endsWithIt() {
        assertThat(JOINING.withFirstJoin(LOCKED).ended()).isEqualTo(ClaimProgress.IDLE);
        assertThatIllegalStateException().isThrownBy(() -> ClaimProgress.IDLE.withFirstJoin(LOCKED));
    }

    @Test
    void sentUpdate_needsAnOperation() {
        ClaimListing sent = ClaimListing.NONE.at(ClaimListing.Update.SENT);

        assertThatIllegalStateException().isThrownBy(() -> ClaimProgress.IDLE.withListing(sent));
    }

    @Test
    void prioritize_doesNotReplaceTheJoin() {
        assertThatIllegalStateException().isThrownBy(() -> JOINING.started(new BrokerOperation.Prioritize()));
    }

    @Test
    void timeOfOccupation_needsOccupants() {
        assertThatIllegalStateException()
                .isThrownBy(() ->
                        new ClaimFailures(0, "", 1_000, Optional.empty(), RefusalCause.Other.NONE, Optional.empty()));
    }
}
