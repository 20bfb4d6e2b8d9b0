package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static io.muster.runtime.SampleHeartbeats.join;
import static io.muster.runtime.SampleHeartbeats.ofInstance;
import static io.muster.runtime.SizedRequests.commit;
import static io.muster.runtime.SizedRequests.names;
import static io.muster.runtime.SizedRequests.streamsJoin;
import static io.muster.runtime.SizedRequests.subscribe;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.Bytes;
import io.muster.core.Command;
import io.muster.core.CoordinatorConfig;
import io.muster.core.GroupCommand;
import io.muster.core.GroupError;
import io.muster.core.MemberHeartbeat;
import io.muster.core.Response;
import io.muster.core.StreamsCommand;
import io.muster.core.StreamsGroupRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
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
        assertThat(small.join()).isInstanceOf(Response.ConsumerHeartbeatAnswer.class);
        assertThat(shard.members("g")).hasSize(3).contains("small");
    }

    @Test
    void taskOffsets_withoutRoom_areDroppedAndTheHeartbeatIsAnswered() {
        int epoch = ((Response.StreamsHeartbeatAnswer) shard.ask(streamsJoin("app", "a", 1, 0, 0))).memberEpoch();

        assertThat(shard.ask(SizedRequests.offsets("app", "a", epoch, 2_000)))
                .isInstanceOf(Response.StreamsHeartbeatAnswer.class);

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
                    .isInstanceOf(Response.ConsumerHeartbeatAnswer.class);
        }

        // When
        shard.copyStoreOf(larger);
        shard.lead();

        // Then
        assertThat(used()).isGreaterThan(SHARD_BYTES + SHARD_BYTES / 8);
        assertAccepted(beat("huge", "m0" + LONG_ID, MemberHeartbeat.LEAVE_EPOCH));
        shard.joined("huge", "n0" + LONG_ID);
        shard.joined("huge", "small");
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
        assertThat(waiting).filteredOn(answer -> !answer.isDone()).hasSize(6);
        assertRefused(join("new", "a"), GroupError.COORDINATOR_LOAD_IN_PROGRESS, "(QUEUED_REQUEST_BYTES)");
        assertAccepted(beat("old", "a", epoch));
        assertThat(shard.ask(commit("old", "a", epoch, "orders", 100))).isInstanceOf(Response.CommitAdmitted.class);
        shard.leader().leaderLost();
        shard.run(10);
        assertThat(queue.usedBytes()).isZero();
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
