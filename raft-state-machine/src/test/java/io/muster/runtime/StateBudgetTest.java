package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static io.muster.runtime.SampleHeartbeats.join;
import static io.muster.runtime.SampleHeartbeats.ofInstance;
import static io.muster.runtime.SizedRequests.commit;
import static io.muster.runtime.SizedRequests.names;
import static io.muster.runtime.SizedRequests.streamsJoin;
import static io.muster.runtime.SizedRequests.subscribe;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.message.Command;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsCommand;
import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.value.Bytes;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupError;
import io.muster.runtime.budget.QueuedCommands;
import io.muster.runtime.budget.ShardMemory;
import io.muster.runtime.budget.StateAccounts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class StateBudgetTest {
    private static final int SHARD_BYTES = 1024 * 1024;
    private static final int GROUP_BYTES = SHARD_BYTES / 4;
    private static final int QUEUE_BYTES = SHARD_BYTES;
    private static final String LONG_ID = "x".repeat(30_000);
    private static final String SHARD_LIMIT = "the limit is 1.0 MB (SHARD_STATE_BYTES)";
    private static final String GROUP_LIMIT = "the limit is 256 kB (GROUP_STATE_BYTES)";

    private final QueuedCommands queue = new QueuedCommands(QUEUE_BYTES);
    private final ShardFixture shard =
            new ShardFixture(CoordinatorConfig.defaults("test"), new ShardMemory(SHARD_BYTES, GROUP_BYTES, queue));

    @BeforeEach
    void lead() {
        shard.lead();
    }

    @Test
    void largeTopologies_fillTheShardUpToItsBudget() {
        int accepted = 0;
        while (!(shard.ask(streamsJoin("big-" + accepted, "m", 1, 3, 30_000)) instanceof Response.Refused)) {
            assertThat(++accepted).isLessThan(20);
        }
        int entries = shard.entries();

        assertRefused(streamsJoin("next", "m", 1, 3, 30_000), GroupError.COORDINATOR_NOT_AVAILABLE, SHARD_LIMIT);

        assertThat(shard.entries()).isEqualTo(entries);
        assertThat(used()).isBetween(SHARD_BYTES - 100_000L, (long) SHARD_BYTES);
        assertThat(shard.leader().budget().refusals()).isEqualTo(2);
    }

    @Test
    void group_inAFullShard_heartbeatsCommitsRebalancesAndIsDeleted() {
        int epoch = shard.joined("old", "a").memberEpoch();
        fill();

        assertAccepted(beat("old", "a", epoch));
        assertThat(shard.ask(commit("old", "a", epoch, "orders", 3))).isInstanceOf(Response.CommitAdmitted.class);
        assertThat(shard.joined("old", "successor-of-a").memberEpoch()).isGreaterThan(epoch);
        assertAccepted(beat("old", "a", MemberHeartbeat.LEAVE_EPOCH));
        assertAccepted(beat("old", "successor-of-a", MemberHeartbeat.LEAVE_EPOCH));
        assertAccepted(new GroupCommand.Delete("old"));

        shard.joined("new", "a");
    }

    @Test
    void fullShard_refusesEveryKindOfNewState() {
        int epoch = shard.joined("old", "a").memberEpoch();
        assertAccepted(streamsJoin("app", "a", 1, 0, 0));
        fill();
        int entries = shard.entries();

        GroupError retry = GroupError.COORDINATOR_NOT_AVAILABLE;
        assertRefused(join("new", "a"), retry, SHARD_LIMIT);
        assertRefused(join("old", "b", 100), retry, SHARD_LIMIT);
        assertRefused(subscribe("old", "a", epoch, names("more-", 100)), retry, SHARD_LIMIT);
        assertRefused(
                new GroupCommand.AlterConfigs(
                        "unused-" + "x".repeat(5_000),
                        new TreeMap<>(Map.of("consumer.session.timeout.ms", Optional.of("50000"))),
                        false),
                retry,
                SHARD_LIMIT);
        assertRefused(
                new StreamsCommand.UpdateTopologyDescription("app", "a", 0, Bytes.copyOf(new byte[50_000])),
                GroupError.STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED,
                SHARD_LIMIT);
        assertThat(shard.entries()).isEqualTo(entries);
        assertRefused(commit("old", "a", epoch, "orders", 500), GroupError.COORDINATOR_LOAD_IN_PROGRESS, SHARD_LIMIT);
        assertAccepted(beat("old", "a", epoch));
    }

    @Test
    void fullShard_remembersNoProposedTopology() {
        assertAccepted(streamsJoin("app", "a", 1, 0, 0));
        assertAccepted(new GroupCommand.AlterConfigs(
                "app", new TreeMap<>(Map.of("streams.topology.update.policy", Optional.of("approve"))), false));
        fill();
        int entries = shard.entries();

        assertRefused(streamsJoin("app", "b", 100, 0, 0), GroupError.COORDINATOR_NOT_AVAILABLE, SHARD_LIMIT);

        assertThat(shard.entries()).isEqualTo(entries);
    }

    @Test
    void group_inAFullShard_takesOnlyAFewMoreMembers() {
        shard.joined("old", "a");
        fill();

        long accepted = IntStream.range(0, 50)
                .filter(member -> !(shard.ask(join("old", "m" + member)) instanceof Response.Refused))
                .count();

        assertThat(accepted).isBetween(3L, 20L);
    }

    @Test
    void members_thatRestart_findTheirRoomUntilItExpires() {
        names("m", 50).forEach(member -> shard.joined("old", member));
        fill();

        // When all leave, and others ask for the room first
        names("m", 50).forEach(member -> assertAccepted(beat("old", member, MemberHeartbeat.LEAVE_EPOCH)));
        assertRefused(join("new", "a"), GroupError.COORDINATOR_NOT_AVAILABLE, SHARD_LIMIT);

        // Then
        names("n", 50).forEach(member -> shard.joined("old", member));
        shard.run(2 * StateAccounts.HOLD_MILLIS + 60_000);
        shard.joined("new", "a");
    }

    @Test
    void staticMember_withALargeSubscription_isReplacedInAFullShard() {
        assertAccepted(ofInstance(join("old", "a", 200), "instance"));
        fill();
        assertAccepted(ofInstance(beat("old", "a", MemberHeartbeat.TEMPORARY_LEAVE_EPOCH), "instance"));

        assertAccepted(ofInstance(join("old", "successor", 200), "instance"));
    }

    @Test
    void smallJoin_thatCausesALargeAssignment_isRefused() {
        shard.partitions(5_000);

        assertRefused(join("wide", "a"), GroupError.GROUP_MAX_SIZE_REACHED, GROUP_LIMIT);
        assertRefused(streamsJoin("app", "a", 1, 0, 0), GroupError.GROUP_MAX_SIZE_REACHED, GROUP_LIMIT);

        assertThat(shard.list()).isEmpty();
    }

    @Test
    void join_besideOneThatIsTooLarge_isAccepted() {
        shard.joined("g", "a" + LONG_ID);
        shard.joined("g", "b" + LONG_ID);
        CompletableFuture<Response> large = shard.leader().submit(join("g", "c" + LONG_ID));
        CompletableFuture<Response> small = shard.leader().submit(join("g", "small"));

        shard.run(10);

        assertThat(((Response.Refused) large.join()).message()).contains(GROUP_LIMIT);
        assertThat(small.join()).isInstanceOf(Response.ConsumerHeartbeatResponse.class);
        assertThat(shard.members("g")).hasSize(3).contains("small");
    }

    @Test
    void taskOffsets_withoutRoom_areDroppedAndTheHeartbeatIsAnswered() {
        int epoch = ((Response.StreamsHeartbeatResponse) shard.ask(streamsJoin("app", "a", 1, 0, 0))).memberEpoch();

        assertThat(shard.ask(SizedRequests.offsets("app", "a", epoch, 2_000)))
                .isInstanceOf(Response.StreamsHeartbeatResponse.class);

        assertThat(shard.records("app")).noneMatch(StreamsGroupRecord.TaskOffsetsSet.class::isInstance);
        assertThat(shard.leader().budget().refusals()).isOne();
    }

    @Test
    void newLeader_chargesTheSame_andTakesLittleUntilItHasLoadedAllGroups() {
        fill();
        long charged = used();

        // When
        shard.lead();
        shard.run(30_000);

        // Then
        assertThat(used()).isEqualTo(charged);
        assertRefused(join("new", "a"), GroupError.COORDINATOR_NOT_AVAILABLE, SHARD_LIMIT);
        shard.lead();
        assertRefused(streamsJoin("big", "m", 1, 3, 30_000), GroupError.COORDINATOR_LOAD_IN_PROGRESS, "loading");
    }

    @Test
    void state_storedAboveBothBudgets_opensAndGoesOn() {
        ShardFixture larger = new ShardFixture();
        larger.lead();
        for (int member = 0; member < 15; member++) {
            assertThat(larger.ask(join("huge", "m" + member + LONG_ID)))
                    .isInstanceOf(Response.ConsumerHeartbeatResponse.class);
        }

        // When
        shard.copyStoreOf(larger);
        shard.lead();

        // Then
        assertThat(used()).isGreaterThan(SHARD_BYTES + SHARD_BYTES / 8);
        assertAccepted(beat("huge", "m0" + LONG_ID, MemberHeartbeat.LEAVE_EPOCH));
        shard.joined("huge", "n0" + LONG_ID);
        shard.joined("huge", "small");
        assertRefused(join("huge", "x".repeat(15_000)), GroupError.COORDINATOR_NOT_AVAILABLE, SHARD_LIMIT);
        assertRefused(join("new", "a"), GroupError.COORDINATOR_NOT_AVAILABLE, SHARD_LIMIT);
    }

    @Test
    void joinsThatWait_areBounded_andMembersGoOn() {
        int epoch = shard.joined("old", "a").memberEpoch();
        shard.topicsAreSilent();

        // When
        List<CompletableFuture<Response>> waiting = IntStream.range(0, 20)
                .mapToObj(group -> shard.leader().submit(streamsJoin("big-" + group, "m", 1, 3, 30_000)))
                .toList();

        // Then
        assertThat(waiting).filteredOn(answer -> !answer.isDone()).hasSize(3);
        assertRefused(join("new", "a" + LONG_ID), GroupError.COORDINATOR_LOAD_IN_PROGRESS, "(QUEUED_REQUEST_BYTES)");
        shard.joined("new", "a");
        assertAccepted(beat("old", "a", epoch));
        assertThat(shard.ask(commit("old", "a", epoch, "orders", 100))).isInstanceOf(Response.CommitAdmitted.class);
        shard.leader().leaderLost();
        shard.run(10);
        assertThat(queue.usedBytes()).isZero();
    }

    @Test
    void leadersThatTakeTurns_stayNearTheBudget() {
        List<ShardFixture> nodes = List.of(shard, node(), node());
        nodes.forEach(node -> node.leader().weighStore());
        nodes.forEach(node -> node.run(100));
        fill();

        // When
        for (int change = 1; change <= 6; change++) {
            takeOver(nodes.get((change - 1) % 3), nodes.get(change % 3), "turn-" + change);
        }

        // Then each node has granted a sixteenth at most once
        assertThat(used()).isLessThan(SHARD_BYTES + SHARD_BYTES / 8 + 3L * SHARD_BYTES / 16);
    }

    @Test
    void leadersThatRestart_stayWithinTheReserve() {
        fill();
        ShardFixture leader = shard;

        // When
        for (int change = 1; change <= 3; change++) {
            ShardFixture restarted = node();
            takeOver(leader, restarted, "turn-" + change);
            leader = restarted;
        }

        // Then
        assertThat(leader.leader().budget().usedBytes()).isLessThanOrEqualTo(SHARD_BYTES + SHARD_BYTES / 8);
    }

    @Test
    void newLeader_ofAShardWithRoom_takesJoinsAtOnce() {
        names("tiny-", 120).forEach(group -> shard.joined(group, "m"));
        ShardFixture follower = node();
        follower.copyStoreOf(shard);
        follower.leader().weighStore();
        follower.run(1_000);

        // When
        follower.lead();

        // Then
        follower.joined("new", "a");
        follower.joined("tiny-1", "b");
        assertThat(follower.leader().budget().usedBytes()).isLessThan(used() / 10);
    }

    @Test
    void group_thatGrewWithItsTopic_stillReplacesAMember() {
        shard.joined("old", "a");
        fill();
        int epoch = shard.joined("old", "b").memberEpoch();

        // When
        shard.partitions(500);
        shard.reportTopics();
        shard.run(2_000);
        assertAccepted(beat("old", "b", epoch));

        // Then
        shard.joined("old", "successor-of-a");
    }

    @Test
    void leavesOfUnknownMembers_areCharged() {
        shard.joined("old", "a");
        long before = used();

        leaveAsUnknownMembers("old");

        assertThat(used() - before).isGreaterThan(60 * 255);
    }

    @Test
    void leavesOfUnknownMembers_inAFullShard_areForgotten() {
        fill();

        IntStream.range(1_000, 1_020).forEach(group -> leaveAsUnknownMembers("tiny-" + group));

        assertThat(used()).isBetween((long) SHARD_BYTES, SHARD_BYTES + SHARD_BYTES / 8 + 20 * 1_024L);
    }

    @Test
    void joinsOfOneGroup_thatWait_leaveRoomForOthers() {
        shard.joined("old", "a");
        shard.topicsAreSilent();

        // When
        List<CompletableFuture<Response>> answers = Stream.<Command>concat(
                        names("m", 1_000).stream().map(member -> join("greedy", member, 1)),
                        names("n", 20).stream().map(member -> streamsJoin("large", member, 1, 3, 30_000)))
                .map(shard.leader()::submit)
                .toList();

        // Then
        assertThat(answers).filteredOn(answer -> !answer.isDone()).hasSizeBetween(50, 200);
        shard.joined("old", "b");
        assertAccepted(subscribe("other", "a" + LONG_ID, 0, List.of("orders")));
    }

    private void leaveAsUnknownMembers(String groupId) {
        for (String memberId : names("x".repeat(250), 60)) {
            shard.ask(beat(groupId, memberId, MemberHeartbeat.LEAVE_EPOCH)
                    .withConnection(MemberRequest.Connection.justOpened("connection")));
        }
    }

    private ShardFixture node() {
        return new ShardFixture(CoordinatorConfig.defaults("test"), new ShardMemory(SHARD_BYTES, GROUP_BYTES, queue));
    }

    /** Clients add groups and members before the new leader has loaded all groups, and afterwards. */
    private static void takeOver(ShardFixture previous, ShardFixture next, String prefix) {
        previous.leader().leaderLost();
        previous.run(10);
        next.copyStoreOf(previous);
        next.lead();
        for (int round = 0; round < 2; round++) {
            for (int i = 0; i < 25; i++) {
                next.ask(join(prefix + "-" + round + "-" + i, "m"));
                next.ask(join("tiny-" + (1_000 + i), prefix + round, 10));
            }
            next.run(round == 0 ? 30_000 : 0);
        }
    }

    /** Founds tiny groups until one is refused. */
    private void fill() {
        int groups = 0;
        while (!(shard.ask(join("tiny-" + (1_000 + groups), "m")) instanceof Response.Refused)) {
            assertThat(++groups).isLessThan(1_000);
        }
    }

    private long used() {
        return shard.leader().budget().usedBytes();
    }

    private void assertAccepted(Command command) {
        assertThat(shard.ask(command)).isNotInstanceOf(Response.Refused.class);
    }

    private void assertRefused(Command command, GroupError error, String message) {
        assertThat(shard.ask(command)).isInstanceOfSatisfying(Response.Refused.class, refused -> {
            assertThat(refused.message()).contains(message);
            assertThat(refused.error()).isEqualTo(error);
        });
    }
}
