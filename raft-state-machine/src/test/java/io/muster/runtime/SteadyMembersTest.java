package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.BrokerOperation;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.Response;
import io.muster.rpc.proto.Wire;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a leader leaves to a member's gateway: standing admissions and leases. */
final class SteadyMembersTest extends RunningGroupFixture {
    private static final int SESSION_MILLIS = CONFIG.consumer().sessionTimeoutMillis();

    @Test
    void standingAdmission_coversAllPartitionsOfItsMember_andHasNoTimeout() {
        liveFor(10_000);
        int fences = claims.fenced().size();

        assertThat(standsFor(submit(standing("one", 0)))).containsExactlyInAnyOrder(0, 1, 2);
        liveFor(120_000);

        assertThat(claims.fenced()).hasSize(fences);
    }

    @Test
    void standingAdmission_isFencedBeforeAnotherConnectionCommitsAnyOfThem() {
        liveFor(10_000);
        admit(standing("one", 0));
        claims.hold(BrokerOperation.Fence.class);

        CompletableFuture<Response> next = submit(standing("two", 1));
        shard.run(1_000);
        assertThat(next).isNotDone();

        claims.release();
        shard.run(10);
        assertAdmitted(next);
    }

    @Test
    void admission_doesNotStand_unlessAskedFor_orBesideTransactions() {
        assertThat(standsFor(submit(commit("g", "one", 0)))).isEmpty();

        admitAndSettle(commit("g", "producer", new CommitCommand.Committer("m", "", epoch, "txn"), 1));

        assertThat(standsFor(submit(standing("one", 0)))).isEmpty();
    }

    @Test
    void admission_doesNotStand_forAPartitionThatAnotherMemberWaitsFor() {
        shard.joined("g", "n");
        var revocation = (Response.ConsumerHeartbeatResponse) shard.ask(beat("g", "m", epoch));
        var confirmation =
                new ConsumerHeartbeat(beat("g", "m", epoch).sender(), null, null, null, revocation.assignment());
        epoch = ((Response.ConsumerHeartbeatResponse) shard.ask(confirmation)).memberEpoch();

        assertThat(standsFor(submit(standing("one", 0, 1, 2)))).isEmpty();
    }

    @Test
    void admission_doesNotStand_whereNoHeartbeatWouldSettleIt() {
        liveFor(5_000);

        assertThat(standsFor(submit(standing("two", 0)))).isEmpty();
    }

    @Test
    void lease_outlastsAFence() {
        liveFor(10_000);
        int fences = claims.fenced().size();
        admit(standing("one", 0));
        CompletableFuture<Response> next = submit(standing("two", 0));
        shard.run(1_000);

        assertAdmitted(next);
        assertThat(claims.fenced()).hasSize(fences + 1);
        assertThat(renew("one", epoch, 0).getLeaseMillis()).isPositive();
    }

    @Test
    void lease_endsHalfASessionAfterTheHeartbeat_andTheSessionCountsFromThatToo() {
        liveFor(10_000);
        shard.run(10_000);

        assertThat(renew("one", epoch, 2_000).getLeaseMillis()).isEqualTo(SESSION_MILLIS / 2 - 2_000);

        shard.run(SESSION_MILLIS - 2_100);
        assertThat(shard.members("g")).containsExactly("m");
        shard.run(200);
        assertThat(shard.members("g")).isEmpty();
    }

    @Test
    void lease_isRefused_forAnotherConnectionOrEpoch_andAfterAChange() {
        liveFor(10_000);
        assertThat(renew("two", epoch, 0).getLeaseMillis()).isZero();
        assertThat(renew("one", epoch + 1, 0).getLeaseMillis()).isZero();
        assertThat(renew("one", epoch, 0).getLeaseMillis()).isPositive();

        shard.joined("g", "n");

        assertThat(renew("one", epoch, 0).getLeaseMillis()).isZero();
    }

    private Wire.LeaseGrants.Member renew(String connectionId, int atEpoch, int silentMillis) {
        List<Wire.LeaseGrants> grants = new ArrayList<>();
        var member = Wire.LeaseRenewals.Member.newBuilder()
                .setGroupId("g")
                .setMemberId("m")
                .setConnectionId(connectionId)
                .setEpoch(atEpoch)
                .setSilentMillis(silentMillis)
                .setRepeats(1);
        shard.leader()
                .renewLeases(Wire.LeaseRenewals.newBuilder().addMembers(member).build(), grants::add);
        shard.run(5);
        return grants.get(0).getMembers(0);
    }

    private void liveFor(int millis) {
        for (int passed = 0; passed < millis; passed += 5_000) {
            shard.run(5_000);
            shard.ask(beat("g", "m", epoch).withConnection(MemberRequest.Connection.justOpened("one")));
        }
    }

    private CommitCommand.Admit standing(String connection, int... partitions) {
        CommitCommand.Admit single = commit("g", connection, partitions);
        return single.covering(single.partitions(), true);
    }

    private static Stream<Integer> standsFor(CompletableFuture<Response> answer) {
        return ((Response.CommitAdmitted) answer.getNow(null))
                .standsFor().stream().map(CommitCommand.TopicPartition::partition);
    }
}
