package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static io.muster.runtime.SampleHeartbeats.streams;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.SampleCommits;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.value.ChangedConfigs;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.OffsetsDigest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** At default settings a stopped group is open at the brokers soon, and the retention of its offsets still begins after ten minutes. */
final class EarlyReleaseTest {
    private static final long MINUTE = 60_000;
    private static final long RELEASE_MILLIS = 10 * MINUTE;
    private static final int GENERATION = 40;

    private ShardFixture shard = new ShardFixture();

    /** The groups in which the brokers list Muster's member. */
    private final Set<String> claimed = new HashSet<>();

    private final List<BrokerOperation.Join> joins = new ArrayList<>();
    private long stoppedAtMillis;
    private long leftAtMillis;
    private long offsets = 100;
    private boolean hasOtherMembers;
    private boolean answersJoins = true;
    private boolean isAway;
    private int checks;

    @Test
    void stoppedGroups_ofBothTypes_areOpenAfterHalfAMinute_thoughToolsKeepAsking() {
        stop();
        shard.ask(streams("s", "m", MemberHeartbeat.JOIN_EPOCH, "orders"));
        shard.ask(streams("s", "m", MemberHeartbeat.LEAVE_EPOCH, "orders"));
        shard.run(20_000);
        assertThat(claimed).containsExactlyInAnyOrder("g", "s");

        for (int second = 0; second < 10; second++) {
            shard.ask(new GroupCommand.Describe("g", GroupType.CONSUMER));
            shard.ask(new GroupCommand.Describe("s", GroupType.STREAMS));
            if (shard.ask(reset("c" + second)) instanceof Response.CommitAdmitted) {
                shard.ask(new CommitCommand.Settled("g", "c" + second, false));
            }
            shard.run(1_000);
        }

        assertThat(claimed).isEmpty();
        assertThat(shard.list()).hasSize(2);
    }

    @Test
    void thousandsOfGroups_areOpenWithinAMinute_thoughTheLeaderChangesAtTheLastMoment() {
        // Given
        lead();
        int groups = 2_000;
        for (int i = 0; i < groups; i++) {
            var _ = shard.leader().submit(SampleHeartbeats.join("g" + i, "m"));
        }
        shard.run(1_000);
        for (int i = 0; i < groups; i++) {
            var _ = shard.leader().submit(beat("g" + i, "m", MemberHeartbeat.LEAVE_EPOCH));
        }
        stoppedAtMillis = shard.wallMillis();
        runUntil(24_900);

        // When
        shard.leader().leaderLost();
        shard.run(5_000);
        assertThat(claimed).hasSize(groups);
        shard.lead();
        runUntil(MINUTE);

        // Then
        assertThat(claimed).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 10_000, 27_000, 300_000, 599_000})
    void retention_isRestartedOnce_whenTheClaimUsedToLeave_alsoByANewLeader(long changeAfterMillis) {
        stop();
        runUntil(changeAfterMillis);
        shard.lead();

        runUntil(60 * MINUTE);

        assertRestartedOnTime();
        assertThat(shard.isEvicted("g")).isTrue();
    }

    @Test
    void stoppedGroup_staysInMemoryForTenMinutes_thoughItsLastRequestIsLongAgo() {
        // Given
        lead();
        int epoch = shard.joined("g", "m").memberEpoch();
        for (int i = 0; i < 30; i++) {
            shard.ask(beat("g", "m", epoch));
            shard.run(30_000);
        }

        // When the member's session ends
        shard.run(RELEASE_MILLIS);

        // Then
        assertThat(claimed).isEmpty();
        assertThat(shard.settledGroup("g")).isPresent();
        shard.run(MINUTE);
        assertThat(shard.isEvicted("g")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void group_thatIsUsedAtTheBrokers_isLeftAlone(boolean hasMembers) {
        stop();
        runUntil(MINUTE);
        hasOtherMembers = hasMembers;
        offsets += hasMembers ? 0 : 1;
        shard.lead();

        runUntil(60 * MINUTE);

        assertThat(joins).isEmpty();
        assertThat(shard.list()).hasSize(1);
    }

    @Test
    void reset_throughAGateway_doesNotWait_andItsOffsetsAreKeptAsLong() {
        stop();
        runUntil(5 * MINUTE);
        shard.lead();

        assertThat(shard.ask(reset("c"))).isEqualTo(new Response.CommitRefused(GroupError.GROUP_ID_NOT_FOUND, false));
        offsets++;
        runUntil(60 * MINUTE);

        assertRestartedOnTime();
    }

    @Test
    void deletionOfOffsets_throughAGateway_keepsTheOthersAsLong() {
        stop();
        runUntil(5 * MINUTE);

        shard.ask(new CommitCommand.AdmitDelete("g", "d", Set.of("orders")));
        offsets++;
        shard.ask(new CommitCommand.Settled("g", "d", false));
        runUntil(60 * MINUTE);

        assertRestartedOnTime();
    }

    @Test
    void briefClaim_whoseLeaderDiesDuringTheJoin_isEndedByTheNext() {
        // Given
        stop();
        answersJoins = false;
        runUntil(RELEASE_MILLIS + 2_000);
        assertThat(claimed).containsExactly("g");

        // When
        answersJoins = true;
        shard.lead();
        shard.run(5_000);

        // Then
        assertThat(claimed).isEmpty();
        runUntil(60 * MINUTE);
        assertThat(joins).hasSize(2);
    }

    @Test
    void restart_whileTheBrokersAreAway_isTriedEverLessOften_andNotForgotten() {
        stop();
        runUntil(9 * MINUTE);
        isAway = true;
        runUntil(60 * MINUTE);
        assertThat(checks).isLessThan(30);

        isAway = false;
        runUntil(120 * MINUTE);

        assertThat(joins).hasSize(1);
        assertThat(claimed).isEmpty();
    }

    @Test
    void group_withoutOffsets_isDeletedAfterTwentyMinutes() {
        stop();
        offsets = 0;

        runUntil(20 * MINUTE - 1_000);
        assertThat(shard.list()).hasSize(1);
        runUntil(21 * MINUTE);

        assertThat(shard.list()).isEmpty();
        assertThat(joins).isEmpty();
    }

    @Test
    void application_thatReturns_keepsItsClaim_whoseJoinKnowsTheGeneration() {
        stop();
        runUntil(RELEASE_MILLIS - 10_000);

        shard.joined("g", "n");
        shard.run(40_000);

        assertThat(claimed).containsExactly("g");
        assertThat(joins).extracting(BrokerOperation.Join::pastGeneration).containsExactly(GENERATION);
    }

    @Test
    void claim_staysForTenMinutes_ifThatIsConfigured() {
        shard = new ShardFixture(ChangedConfigs.withRetention(
                CoordinatorConfig.defaults("test"),
                new CoordinatorConfig.Retention(1_800_000, RELEASE_MILLIS, RELEASE_MILLIS, MINUTE, MINUTE)));
        stop();

        runUntil(RELEASE_MILLIS - 1_000);
        assertThat(claimed).containsExactly("g");
        runUntil(60 * MINUTE);

        assertThat(claimed).isEmpty();
        assertThat(joins).isEmpty();
    }

    private void assertRestartedOnTime() {
        assertThat(joins).hasSize(1);
        assertThat(claimed).isEmpty();
        assertThat(leftAtMillis - stoppedAtMillis).isBetween(RELEASE_MILLIS, RELEASE_MILLIS + 2_000);
    }

    private void lead() {
        shard.answerClaims(this::answer);
        shard.lead();
    }

    private void stop() {
        lead();
        shard.joined("g", "m");
        stoppedAtMillis = shard.wallMillis();
        shard.ask(beat("g", "m", MemberHeartbeat.LEAVE_EPOCH));
        joins.clear();
    }

    private void runUntil(long millisAfterTheStop) {
        shard.run(Math.max(0, stoppedAtMillis + millisAfterTheStop - shard.wallMillis()));
    }

    private static CommitCommand.Admit reset(String admissionId) {
        return SampleCommits.admit(admissionId, "tool", "", -1, new CommitCommand.TopicPartition("orders", 0));
    }

    private void answer(String groupId, BrokerOperation operation, Consumer<BrokerOutcome> report) {
        ClaimIdentity identity = new ClaimIdentity("claim", GENERATION);
        switch (operation) {
            case BrokerOperation.Join join -> {
                joins.add(join);
                claimed.add(groupId);
                if (answersJoins) {
                    report.accept(new BrokerOutcome.Joined(identity, join.sessionTimeoutMillis()));
                }
            }
            case BrokerOperation.Leave _ -> {
                claimed.remove(groupId);
                leftAtMillis = shard.wallMillis();
                report.accept(new BrokerOutcome.Left());
            }
            case BrokerOperation.CheckExistence check -> {
                checks++;
                report.accept(isAway ? new BrokerOutcome.Unavailable("away") : presence(groupId, check));
            }
            case BrokerOperation.Fence _ -> report.accept(new BrokerOutcome.Fenced(identity));
            default -> report.accept(new BrokerOutcome.HeartbeatOk());
        }
    }

    private BrokerOutcome presence(String groupId, BrokerOperation.CheckExistence check) {
        if (offsets == 0) {
            return new BrokerOutcome.Absent();
        }
        if (!check.findsUsers() || hasOtherMembers) {
            return new BrokerOutcome.Present();
        }
        return claimed.contains(groupId)
                ? new BrokerOutcome.Present(OffsetsDigest.UNKNOWN, true)
                : new BrokerOutcome.Present(new OffsetsDigest(offsets), false);
    }
}
