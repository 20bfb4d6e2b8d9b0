package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.limit.ServiceLimit;
import io.muster.core.message.Command;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupCommand.MemberKey;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupType;
import io.muster.core.value.member.ClientInfo;
import io.muster.runtime.budget.QueuedCommands;
import io.muster.runtime.budget.ShardMemory;
import io.muster.runtime.budget.StateAccounts;
import io.muster.runtime.log.TenantLimit;
import io.muster.runtime.query.ClaimCounts;
import io.muster.runtime.query.TenantUsage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TenantsTest {
    private static final int SHARD_BYTES = 1024 * 1024;
    private static final String JOB = "User:job";
    private static final String TEAM = "User:team";
    private static final String HOST = "/10.0.0.1";

    private final ShardFixture shard = new ShardFixture(
            CoordinatorConfig.defaults("test"),
            new ShardMemory(SHARD_BYTES, SHARD_BYTES / 4, new QueuedCommands(SHARD_BYTES)));
    private int jobs;

    @BeforeEach
    void lead() {
        shard.lead();
    }

    @AfterEach
    void tenants_addUpToTheShard_whichStaysWithinItsReserve() {
        assertThat(shard.leader().tenants().stream()
                        .mapToLong(TenantUsage::bytes)
                        .sum())
                .isEqualTo(used())
                .isLessThanOrEqualTo(SHARD_BYTES + SHARD_BYTES / 8);
    }

    @Test
    void adoptedGroup_countsForThePrincipalThatStartsIt_andRefusesABarredOne() {
        start(JOB, "a", 1);
        stop("a", 1);
        assertAccepted(new GroupCommand.AlterConfigs(
                "a", new TreeMap<>(Map.of(GroupConfigs.CONSUMER_ADOPT_CLASSIC, Optional.of("true"))), false));

        assertAccepted(classicJoin("c1", TEAM));
        assertThat(holdings()).contains(TEAM + " 1 1");

        assertThat(limit(new TenantLimit(JOB, 0, 0))).isEqualTo(new Response.Done());
        assertLimited(classicJoin("c2", JOB));
    }

    @Test
    void classicJoin_thatMightHaveItsGroupAdopted_staysWithTheBrokersIfItsTenantIsBarred() {
        assertThat(limit(new TenantLimit(JOB, 0, 0))).isEqualTo(new Response.Done());

        assertThat(shard.ask(classicJoin("c1", JOB)))
                .isEqualTo(new Response.Refused(
                        GroupError.GROUP_ID_NOT_FOUND, "The group does not exist, and there is no room for it."));
    }

    @Test
    void fullShard_refusesTheLargestTenant_andLetsOthersRestartScaleOutAndFound() {
        start(TEAM, "nightly", 20);
        stop("nightly", 20);
        shard.run(1_000_000);
        start(TEAM, "running", 1);

        // When
        Response.Refused refusal = fill(JOB, true);

        // Then
        assertThat(refusal.error()).isEqualTo(GroupError.COORDINATOR_NOT_AVAILABLE);
        assertThat(refusal.message()).contains("no memory", "(SHARD_STATE_BYTES)", "tenant User:job holds");
        assertThat(refusal.cause()).isEqualTo(ServiceLimit.SHARD_STATE_BYTES);
        start(TEAM, "new", 1);
        start(TEAM, "nightly", 20);
        start(TEAM, "running", 30);
        assertThat(shard.ask(join(JOB, "another", "m0"))).isInstanceOf(Response.Refused.class);
    }

    @Test
    void secondRunawayTenant_leavesRoomForTheGroupsOfAThird() {
        start(TEAM, "running", 1);
        fill(JOB, true);

        fill("User:second", true);

        start(TEAM, "running", 20);
    }

    @Test
    void stoppedGroup_ofTheLargestTenant_startsAgainAtItsFormerSize() {
        start(HOST, "nightly", 20);
        stop("nightly", 20);
        shard.run(1_000_000);
        fill(HOST, true);

        start(HOST, "nightly", 20);
    }

    @Test
    void jobThatLeavesEmptyGroups_onTheSameAddress_stopsNoRestartAndNoScaleOut() {
        shard.partitions(300);
        start(HOST, "nightly", 40);
        stop("nightly", 40);
        shard.lead();
        start(HOST, "running", 1);

        // When
        fill(HOST, false);

        // Then
        start(HOST, "nightly", 40);
        start(HOST, "running", 60);
        shard.run(StateAccounts.RESTART_MILLIS);
        start(HOST, "new", 1);
    }

    @Test
    void emptyGroups_giveUpTheirClaimsAndLeaveMemory_whenTheShardRunsShort() {
        fill(JOB, false);
        int filled = jobs;
        assertThat(claims().held()).isGreaterThanOrEqualTo(filled - 1);

        // When the job goes on, well within the time for which an empty group keeps its claim
        for (int round = 0; round < 4; round++) {
            shard.run(StateAccounts.RESTART_MILLIS + 5_000);
            fill(JOB, false);
        }
        shard.run(2_000);

        // Then
        assertThat(shard.isEvicted("job-0")).isTrue();
        assertThat(jobs).isGreaterThan(2 * filled);
        assertThat(claims().held()).isLessThan(jobs / 2);
        assertThat(used()).isLessThanOrEqualTo(SHARD_BYTES);
    }

    @Test
    void evictedGroups_costLittle_andReadersCannotFillTheShardWithThem() {
        while (jobs < 900) {
            fill(JOB, false);
            shard.run(1_000_000);
        }
        assertThat(used()).isLessThan(jobs * 800L);

        for (int job = 0; job < jobs; job++) {
            shard.ask(new GroupCommand.Describe("job-" + job, GroupType.CONSUMER));
            assertThat(used()).isLessThanOrEqualTo(SHARD_BYTES);
        }
    }

    @Test
    void group_keepsTheTenantThatStartedIt_throughFailOversAndRestores_untilAnotherStartsIt() {
        assertAccepted(join(TEAM, "g", "z"));
        assertAccepted(join(JOB, "g", "a"));
        assertAccepted(join(HOST, "h", "z"));
        assertAccepted(join("/10.0.0.2", "h", "a"));
        assertAccepted(beat("h", "z", MemberHeartbeat.LEAVE_EPOCH));

        // When
        shard.lead();

        // Then
        assertThat(holdings()).containsExactly("/10.0.0.1 1 1", "User:team 1 2");
        ShardFixture restored = new ShardFixture();
        restored.restoreFrom(shard);
        restored.lead();
        assertThat(restored.leader().tenants()).extracting(TenantUsage::name).containsExactlyInAnyOrder(HOST, TEAM);
        shard.run(100_000);
        assertThat(holdings()).containsExactly("/10.0.0.1 1 0", "User:team 1 0");
        start(JOB, "g", 1);
        assertAccepted(new GroupCommand.Delete("h"));
        shard.run(10);
        assertThat(holdings()).containsExactly("User:job 1 1");
    }

    @Test
    void limits_refuseGroupsAndMembersBeyondThem_alsoAfterAFailOverOrRestore() {
        start(JOB, "a", 1);
        assertThat(limit(new TenantLimit(JOB, 2, 3))).isEqualTo(new Response.Done());
        shard.lead();

        start(JOB, "b", 1);
        assertLimited(join(JOB, "c", "m0"));
        assertThat(shard.records("c")).isEmpty();
        start(JOB, "b", 2);
        assertLimited(join(JOB, "a", "m1"));

        assertAccepted(join(JOB, "a", "m0"));
        start(TEAM, "c", 5);
        stop("c", 5);
        stop("b", 2);
        assertLimited(join(JOB, "c", "new"));
        ShardFixture restored = new ShardFixture();
        restored.restoreFrom(shard);
        assertThat(restored.tenantLimits()).containsExactly(new TenantLimit(JOB, 2, 3));
    }

    @Test
    void limitOfNone_refusesEveryJoin_keepsTheMembers_andCanBeLifted() {
        int epoch = ((Response.ConsumerHeartbeatResponse) shard.ask(join(JOB, "a", "m0"))).memberEpoch();
        start(TEAM, "b", 1);

        limit(new TenantLimit(JOB, TenantLimit.ANY, 0));

        assertLimited(join(JOB, "a", "m1"));
        assertLimited(join(JOB, "b", "m1"));
        assertLimited(join(JOB, "c", "m1"));
        assertAccepted(beat("a", "m0", epoch));
        limit(TenantLimit.unlimited(JOB));
        start(JOB, "c", 1);
        assertThat(shard.tenantLimits()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void memberThatRejoins_passesTheLimit_alsoAfterAFailOverOrEviction(int maxMembers) {
        start(JOB, "a", 3);
        start(JOB, "b", 1);
        stop("b", 1);
        limit(new TenantLimit(JOB, 0, maxMembers));

        start(JOB, "a", 3);
        stop("a", 2);
        start(JOB, "a", 1);
        shard.lead();
        start(JOB, "a", 2);
        assertLimited(join(JOB, "a", "new"));

        shard.run(3_600_000);
        assertThat(shard.isEvicted("b")).isTrue();
        start(JOB, "b", 1);
        assertLimited(join(JOB, "b", "new"));
    }

    @Test
    void members_whoseSessionsEndedTogether_allComeBack() {
        start(JOB, "a", 30);
        limit(new TenantLimit(JOB, TenantLimit.ANY, 1));
        shard.lead();
        shard.run(50_000);
        assertThat(shard.members("a")).isEmpty();

        start(JOB, "a", 30);
        assertLimited(join(JOB, "a", "new"));
    }

    @Test
    void newcomer_inOneDecisionWithAMemberThatRejoins_isRefusedAlone() {
        start(JOB, "a", 2);
        limit(new TenantLimit(JOB, TenantLimit.ANY, 1));
        stop("a", 1);

        CompletableFuture<Response> newcomer = shard.leader().submit(join(JOB, "a", "x"));
        CompletableFuture<Response> back = shard.leader().submit(join(JOB, "a", "m0"));
        shard.run(1_000);

        assertThat(newcomer.getNow(null)).isInstanceOf(Response.Refused.class);
        assertThat(back.getNow(null)).isInstanceOf(Response.ConsumerHeartbeatResponse.class);
    }

    @Test
    void member_thatAnOperatorHasRemoved_staysOut() {
        start(JOB, "a", 3);
        limit(new TenantLimit(JOB, TenantLimit.ANY, 1));
        stop("a", 2);
        start(JOB, "a", 2);

        assertAccepted(
                new GroupCommand.RemoveMembers("a", List.of(new MemberKey("m0", ""), new MemberKey("m1", "")), true));

        assertLimited(join(JOB, "a", "m0"));
        assertLimited(join(JOB, "a", "m1"));
    }

    @Test
    void classicMember_thatRejoinsUnderANewId_getsItsPlaceBackOnce() {
        start(HOST, "a", 1);
        assertAccepted(classicJoin("old"));
        limit(new TenantLimit(HOST, TenantLimit.ANY, 1));

        assertAccepted(new GroupCommand.RemoveMembers("a", List.of(new MemberKey("old", "")), false));

        assertAccepted(classicJoin("new"));
        assertThat(shard.ask(classicJoin("another"))).isInstanceOf(Response.Refused.class);
        assertThat(shard.members("a")).containsExactlyInAnyOrder("m0", "new");
    }

    @Test
    void usage_showsWhatATenantSends_andItsHeartbeatsWriteNothing() {
        int epoch = ((Response.ConsumerHeartbeatResponse) shard.ask(join(JOB, "g", "m0"))).memberEpoch();
        shard.runUntilFenced("g");
        int entries = shard.entries();

        for (int i = 0; i < 100; i++) {
            var _ = shard.leader().submit(heartbeat(JOB, "g", "m0", epoch).asKeepAlive());
            shard.run(250);
        }

        assertThat(shard.entries()).isEqualTo(entries);
        assertThat(shard.leader().tenants())
                .containsExactly(new TenantUsage(TenantLimit.unlimited(JOB), 1, 1, used(), 4, "g", "client"));
        shard.run(20_000);
        assertThat(shard.leader().tenants().get(0).requestsPerSecond()).isZero();
    }

    /** Founds groups with new ids until one is refused. */
    private Response.Refused fill(String tenant, boolean membersStay) {
        while (true) {
            if (shard.ask(join(tenant, "job-" + jobs, "m0")) instanceof Response.Refused refused) {
                return refused;
            }
            if (!membersStay) {
                assertAccepted(heartbeat(tenant, "job-" + jobs, "m0", MemberHeartbeat.LEAVE_EPOCH));
            }
            assertThat(++jobs).isLessThan(2_000);
        }
    }

    private void start(String tenant, String groupId, int members) {
        for (int member = 0; member < members; member++) {
            assertAccepted(join(tenant, groupId, "m" + member));
        }
    }

    private void stop(String groupId, int members) {
        for (int member = 0; member < members; member++) {
            assertAccepted(beat(groupId, "m" + member, MemberHeartbeat.LEAVE_EPOCH));
        }
    }

    private static MemberHeartbeat join(String tenant, String groupId, String memberId) {
        return heartbeat(tenant, groupId, memberId, MemberHeartbeat.JOIN_EPOCH);
    }

    private static MemberHeartbeat heartbeat(String tenant, String groupId, String memberId, int epoch) {
        boolean isAddress = tenant.startsWith("/");
        ClientInfo client = new ClientInfo("client", isAddress ? tenant : "/127.0.0.1");
        return SampleHeartbeats.join(groupId, memberId)
                .withSender(new MemberHeartbeat.Sender(
                        groupId, memberId, epoch, null, null, 30_000, client, 1, isAddress ? "" : tenant));
    }

    private static Command classicJoin(String memberId) {
        return classicJoin(memberId, "");
    }

    private static Command classicJoin(String memberId, String principal) {
        return SampleHeartbeats.classicJoin("a", memberId, new ClientInfo("classic", HOST), principal);
    }

    private Response limit(TenantLimit limit) {
        CompletableFuture<Response> answer = shard.leader().limitTenant(limit);
        shard.run(10);
        assertThat(answer).isDone();
        return answer.join();
    }

    /** Each tenant with its numbers of groups and members. */
    private List<String> holdings() {
        return shard.leader().tenants().stream()
                .map(tenant -> tenant.name() + " " + tenant.groups() + " " + tenant.members())
                .sorted()
                .toList();
    }

    private ClaimCounts claims() {
        return shard.leader().groupCounts().claims();
    }

    private long used() {
        return shard.leader().budget().usedBytes();
    }

    private void assertAccepted(Command command) {
        assertThat(shard.ask(command)).isNotInstanceOf(Response.Refused.class);
    }

    private void assertLimited(Command command) {
        assertThat(shard.ask(command)).isInstanceOfSatisfying(Response.Refused.class, refused -> {
            assertThat(refused.message()).contains("(TENANT_LIMIT)", JOB);
            assertThat(refused.cause()).isEqualTo(ServiceLimit.TENANT_LIMIT);
            assertThat(refused.error()).isEqualTo(GroupError.GROUP_MAX_SIZE_REACHED);
        });
    }
}
