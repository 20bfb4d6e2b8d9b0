package io.muster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.ClassicCommand;
import io.muster.core.message.CommitCommand;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.Response;
import io.muster.core.state.GroupConfigs;
import io.muster.core.value.member.ClientInfo;
import io.muster.rpc.proto.Wire;
import io.muster.runtime.port.LeaseProtocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** As on Kafka, a classic member's commit renews its session of 45 s. */
final class ClassicSessionTest {

    private final ShardFixture shard = new ShardFixture();
    private int generation;

    @BeforeEach
    void join() {
        shard.lead();
        shard.joined("g", "m");
        shard.ask(SampleHeartbeats.beat("g", "m", -1));
        shard.ask(new GroupCommand.AlterConfigs(
                "g", new TreeMap<>(Map.of(GroupConfigs.CONSUMER_ADOPT_CLASSIC, Optional.of("true"))), false));
        shard.run(1_000);
        ClassicCommand.Join join = SampleHeartbeats.classicJoin("g", "c", new ClientInfo("app", "/127.0.0.1"), "");
        generation = ((Response.ClassicJoined) shard.ask(join)).generation();
        shard.run(3_000);
        shard.ask(new ClassicCommand.Sync(join.sender(), generation, null, null));
    }

    @Test
    void commit_isToBeReported_onlyForAClassicMember() {
        int epoch = shard.joined("h", "m").memberEpoch();

        assertThat(admitted("g", "c", generation).renewsSession()).isTrue();
        assertThat(admitted("h", "m", epoch).renewsSession()).isFalse();
    }

    @Test
    void member_thatOnlyCommits_staysForASessionAfterItsLastCommit() {
        for (int round = 0; round < 5; round++) {
            shard.run(40_000);
            reportCommit();
        }

        shard.run(44_000);
        assertThat(shard.members("g")).containsExactly("c");
        shard.run(2_000);
        assertThat(shard.members("g")).isEmpty();
    }

    @Test
    void member_thatCommitsAfterASilence_getsAWholeSessionFromTheNextLeader() {
        shard.run(40_000);
        reportCommit();

        shard.lead();
        shard.run(44_000);

        assertThat(shard.members("g")).containsExactly("c");
    }

    private void reportCommit() {
        List<Wire.LeaseGrants> grants = new ArrayList<>();
        var member = LeaseProtocol.renewalByCommit("g", "c", 0);
        shard.leader()
                .renewLeases(Wire.LeaseRenewals.newBuilder().addMembers(member).build(), grants::add);
        shard.run(100);
        assertThat(grants)
                .singleElement()
                .satisfies(each -> assertThat(each.getMembersList()).isEmpty());
    }

    private Response.CommitAdmitted admitted(String groupId, String memberId, int epoch) {
        return (Response.CommitAdmitted) shard.ask(new CommitCommand.Admit(
                groupId,
                "admission",
                MemberRequest.Connection.justOpened("one"),
                new CommitCommand.Committer(memberId, "", epoch),
                CommitCommand.Kind.PLAIN,
                9,
                Set.of(new CommitCommand.TopicPartition("orders", 0))));
    }
}
