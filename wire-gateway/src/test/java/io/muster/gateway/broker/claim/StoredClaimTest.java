package io.muster.gateway.broker.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.ClaimSubscription;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StoredClaimTest {
    private static final ClaimIdentity IDENTITY = new ClaimIdentity("claim", 1);
    private static final BrokerOperation.Fence KEEPING_ALL_OFFSETS =
            new BrokerOperation.Fence(IDENTITY, 60_000, new TreeMap<>(), ClaimSubscription.ALL, false);

    @Test
    void claimOfRelease02_whichHasNoAssignment_isFencedWithoutARebalance() {
        StoredClaim stored = new StoredClaim(Optional.empty(), ClaimSubscription.ALL);

        assertThat(stored.needsRebalanceFor(KEEPING_ALL_OFFSETS)).isFalse();
    }

    @Test
    void claim_whoseAssignmentWasMadeForFewerTopics_needsARebalance() {
        ClaimAssignment assignment = new ClaimAssignment(new TreeMap<>(), IDENTITY, 1, ClaimSubscription.NONE);
        StoredClaim stored = new StoredClaim(Optional.of(assignment), ClaimSubscription.ALL);

        assertThat(stored.needsRebalanceFor(KEEPING_ALL_OFFSETS)).isTrue();
    }
}
