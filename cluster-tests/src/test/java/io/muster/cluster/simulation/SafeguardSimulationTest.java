package io.muster.cluster.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The simulation is worth something only if it fails without the rules that it is meant to check. */
@Tag("soak")
final class SafeguardSimulationTest {
    private static final int MAX_SEEDS = 100;

    @TempDir
    private Path directory;

    @Test
    void withoutFreshness_aLateEndTxnCommitsTheNextTransaction() {
        assertFinds("a late EndTxn", seed -> ShardLife.live(seed, directory, Safeguard.allBut(Safeguard.FRESHNESS)));
    }

    @Test
    void withoutFreshness_aLateCommitOfAClassicMemberTakesAnOffsetBack() {
        assertFinds(
                "a late commit", seed -> MigrationLife.live(seed, directory, Safeguard.allBut(Safeguard.FRESHNESS)));
    }

    @Test
    void withoutTheOrderOfConnections_aLateHeartbeatIsCarriedOut() {
        assertFinds(
                "a late heartbeat",
                seed -> ShardLife.live(seed, directory, Safeguard.allBut(Safeguard.CONNECTION_ORDER)));
    }

    @Test
    void withoutTheFence_aLateCommitTakesAnOffsetBack() {
        assertFinds("a late commit", seed -> ShardLife.live(seed, directory, Safeguard.allBut(Safeguard.FENCE)));
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "(GATEWAY|MACHINE)_FROM_(?!CLIENTS).*")
    void withoutSteppingAside_aCutStopsAMember(LastingFault fault) {
        assertFinds("no progress", lifeWithout(Safeguard.STEPPING_ASIDE, fault));
    }

    @Test
    void withoutSessionExtension_aSilentGatewayCostsASession() {
        assertFinds("loses its session", lifeWithout(Safeguard.SESSION_EXTENSION, LastingFault.VANISHED_MACHINE));
    }

    @Test
    void withoutHandOver_aHungDiskStopsAMember() {
        assertFinds("no progress", lifeWithout(Safeguard.HUNG_DISK_HAND_OVER, LastingFault.HUNG_DISK));
    }

    @Test
    void withoutPriorities_aBurstHoldsUpTheBystander() {
        assertThatThrownBy(() ->
                        OverloadLife.live(1, directory, Safeguard.allBut(Safeguard.PRIORITIES), OverloadLife::burst))
                .hasMessageContainingAll("missed goals", "a burst");
    }

    @Test
    void withoutRecalls_aRebalanceIsLate() {
        assertFinds("a rebalance is late", storyWithout(Safeguard.RECALL, SteadyLife::rebalance));
    }

    @Test
    void withoutReportsThatRenewSessions_aLiveMemberExpires() {
        assertFinds(
                "whose session has expired", storyWithout(Safeguard.REPORTS_RENEW_SESSIONS, SteadyLife::loseRecalls));
    }

    @Test
    void withoutTheTrueSilence_aDeadMemberExpiresLate() {
        assertFinds("expires late", storyWithout(Safeguard.TRUE_SILENCE, SteadyLife::expire));
    }

    @Test
    void withoutALeaseTimeout_aGatewayReassuresAnExpiredMember() {
        assertFinds("a gateway reassures", storyWithout(Safeguard.LEASE_TIMEOUT, SteadyLife::loseAllLeaseFrames));
    }

    @Test
    void withoutEndingOldLeases_aNewLeaderRebalancesLate() {
        assertFinds(
                "a rebalance is late",
                storyWithout(Safeguard.NEW_LEADER_ENDS_LEASES, SteadyLife::rebalanceUnderNewLeader));
    }

    @Test
    void withoutSettlingFirst_aRebalanceNeedsAFence() {
        assertFinds("needs no fence", storyWithout(Safeguard.SETTLING_FIRST, SteadyLife::rebalance));
    }

    @Test
    void withoutTheFenceAfterARemoval_theMemberStillCommits() {
        assertFinds("commits of a removed member", storyWithout(Safeguard.FENCE_AFTER_REMOVAL, SteadyLife::expire));
    }

    @Test
    void withoutTheFenceAfterANewLeadersRemoval_theMemberStillCommits() {
        assertFinds(
                "commits of a removed member",
                storyWithout(Safeguard.FENCE_AFTER_REMOVAL_BY_NEW_LEADER, SteadyLife::removeUnderNewLeader));
    }

    private LongConsumer storyWithout(Safeguard missing, Consumer<SteadyLife> story) {
        return seed -> SteadyLife.live(seed, directory, Safeguard.allBut(missing), story);
    }

    private LongConsumer lifeWithout(Safeguard missing, LastingFault fault) {
        return seed -> ProgressLife.live(fault, seed, directory, Safeguard.allBut(missing));
    }

    /** A life ends with its first violation, which may be another consequence of the same missing rule. */
    private static void assertFinds(String violation, LongConsumer life) {
        for (long seed = 1; seed <= MAX_SEEDS; seed++) {
            try {
                life.accept(seed);
            } catch (AssertionError found) {
                System.out.println("seed " + seed + " finds: "
                        + found.getMessage().strip().lines().findFirst().orElseThrow());
                if (found.getMessage().contains(violation)) {
                    return;
                }
            }
        }
        throw new AssertionError("no seed finds " + violation);
    }
}
