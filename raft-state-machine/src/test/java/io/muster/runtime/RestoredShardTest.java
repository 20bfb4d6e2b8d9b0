package io.muster.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.codec.RestoredRecords;
import io.muster.core.GroupEngine;
import io.muster.core.collection.Partitions;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.OperatorCommand;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.state.Group;
import io.muster.core.streams.StreamsApplication;
import io.muster.core.streams.TopologyNotation;
import io.muster.core.value.GroupError;
import io.muster.core.value.GroupState;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.member.MemberSelector;
import io.muster.core.value.steering.ConstraintRequest;
import io.muster.core.value.steering.PartitionScope;
import io.muster.core.value.steering.Pool;
import io.muster.core.value.steering.PoolChange;
import io.muster.core.value.steering.Pools;
import io.muster.runtime.query.GroupSummary;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RestoredShardTest {
    private final ShardFixture old = new ShardFixture();
    private final ShardFixture restored = new ShardFixture();
    private int epoch;

    @BeforeEach
    void restore() {
        old.lead();
        epoch = old.joined("g", "m").memberEpoch();
        old.ask(SampleHeartbeats.streams("s", "thread", 0, "orders"));
        restored.restoreFrom(old);
        restored.lead();
    }

    @Test
    void members_rejoinAboveEveryEpochOfTheOldCluster_andGetPartitionsAfterAFence() {
        assertUnknown(restored.ask(SampleHeartbeats.beat("g", "m", epoch)));
        assertUnknown(restored.ask(SampleHeartbeats.beat("g", "m", epoch + 3)));
        assertUnknown(restored.ask(SampleHeartbeats.streams("s", "thread", epoch, "orders")));

        assertThat(restored.joined("g", "m").memberEpoch()).isGreaterThan(epoch + RestoredRecords.EPOCH_JUMP);
        restored.run(100);
        assertThat(restored.fenced()).contains("g");
    }

    @Test
    void groups_keepTopologyAndHistory_andSayWhatHappened() {
        List<HistoryEntry> history = restored.history("g");

        assertThat(restored.list()).extracting(GroupSummary::state).containsExactly(GroupState.EMPTY, GroupState.EMPTY);
        assertThat(restored.records("s")).hasAtLeastOneElementOfType(StreamsGroupRecord.TopologySet.class);
        assertThat(history.subList(0, history.size() - 1)).isEqualTo(old.history("g"));
        assertThat(history.getLast().detail()).startsWith("restored from the backup of 1970-");
    }

    @Test
    void memberOfAGroupThatTheBackupLacks_mustRejoin_forAWeek() {
        assertUnknown(restored.ask(SampleHeartbeats.beat("younger", "m", 4)));

        restored.standStill(Duration.ofDays(8).toMillis());

        assertThat(((Response.Refused) restored.ask(SampleHeartbeats.beat("younger", "m", 4))).error())
                .isEqualTo(GroupError.GROUP_ID_NOT_FOUND);
    }

    @Test
    void groupWithSeveralVersions_takesItsMembersBack_andKeepsItsApprovals() {
        ShardFixture rolling = new ShardFixture();
        rolling.lead();
        rolling.ask(streamsJoin("old", "0(orders)"));
        rolling.ask(streamsJoin("new", "0(orders) 1(orders)"));
        rolling.ask(new GroupCommand.AlterConfigs(
                "g", new TreeMap<>(Map.of("streams.topology.update.policy", Optional.of("approve"))), false));
        rolling.ask(streamsJoin("refused", "7(orders)"));
        assertThat(rolling.ask(new OperatorCommand.ApproveTopology("g", 2))).isEqualTo(new Response.Done());
        ShardFixture next = new ShardFixture();
        next.restoreFrom(rolling);
        next.lead();

        assertThat(List.of(
                        next.ask(streamsJoin("old", "0(orders)")),
                        next.ask(streamsJoin("new", "0(orders) 1(orders)")),
                        next.ask(streamsJoin("approved", "7(orders)"))))
                .hasOnlyElementsOfType(Response.StreamsHeartbeatResponse.class);
    }

    @Test
    void pool_outlastsARestore_withItsPartitions() {
        old.ask(new OperatorCommand.SetPool(
                "g",
                new PoolChange(
                        "green",
                        Optional.of(".*"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(Pool.WHOLE),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()),
                "ops",
                new TreeMap<>()));
        Pools stored = pools(old);
        ShardFixture next = new ShardFixture();

        next.restoreFrom(old);
        next.lead();

        assertThat(pools(next).rules()).isEqualTo(stored.rules());
        assertThat(pools(next).partitionsOf(stored.rules().get(0)).share())
                .isNotEqualTo(Partitions.none())
                .isEqualTo(stored.partitionsOf(stored.rules().get(0)).share());
    }

    private static Pools pools(ShardFixture shard) {
        return shard.records("g").stream()
                .reduce(Group.absent("g"), GroupEngine.create()::evolve, (first, last) -> last)
                .pools();
    }

    @Test
    void pause_outlastsARestore_butADrainDoesNot() {
        ConstraintRequest request = new ConstraintRequest("ops", 0, "");
        old.ask(new OperatorCommand.Pause("g", PartitionScope.ALL, request));
        old.ask(new OperatorCommand.Drain("g", new MemberSelector("m", ""), request));
        assertThat(old.records("g"))
                .filteredOn(RestoredShardTest::isOfConstraint)
                .hasSize(3);
        ShardFixture next = new ShardFixture();
        next.restoreFrom(old);
        next.lead();

        assertThat(next.records("g"))
                .filteredOn(RestoredShardTest::isOfConstraint)
                .singleElement()
                .isInstanceOfSatisfying(
                        CommonRecord.ConstraintSet.class,
                        set -> assertThat(set.constraint().scope()).isEqualTo(PartitionScope.ALL));
        next.joined("g", "m");
        assertThat(next.records("g")).hasAtLeastOneElementOfType(CommonRecord.ParkedSet.class);
    }

    private static StreamsHeartbeat streamsJoin(String memberId, String subtopologies) {
        return StreamsApplication.join(memberId, TopologyNotation.parse(0, subtopologies));
    }

    private static void assertUnknown(Response answer) {
        assertThat(answer)
                .isInstanceOfSatisfying(
                        Response.Refused.class,
                        refused -> assertThat(refused.error()).isEqualTo(GroupError.UNKNOWN_MEMBER_ID));
    }

    private static boolean isOfConstraint(GroupRecord record) {
        return record instanceof CommonRecord.ConstraintSet || record instanceof CommonRecord.ParkedSet;
    }
}
