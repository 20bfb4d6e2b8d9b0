package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static io.muster.runtime.SampleHeartbeats.streams;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.collection.Partitions;
import io.muster.core.message.Command;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.value.ChangedConfigs;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.runtime.port.TopicReport;
import io.muster.runtime.query.GroupSummary;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Groups without members and claim leave the leader's memory, and nobody can tell. */
final class EvictionTest {
    private static final long RELEASE_MILLIS = 60_000;
    private static final long CHECK_MILLIS = 600_000;
    private static final Command DESCRIBE = new GroupCommand.Describe("g", GroupType.CONSUMER);

    private final ShardFixture shard = new ShardFixture(ChangedConfigs.withRetention(
            CoordinatorConfig.defaults("test"),
            new CoordinatorConfig.Retention(1_800_000, RELEASE_MILLIS, RELEASE_MILLIS, CHECK_MILLIS, CHECK_MILLIS)));

    @BeforeEach
    void createAnEmptyGroup() {
        shard.lead();
        shard.joined("g", "m");
        shard.ask(beat("g", "m", MemberHeartbeat.LEAVE_EPOCH));
    }

    @Test
    void emptyGroup_isEvictedOnceItsClaimHasLeft_andLooksTheSame() {
        Response described = shard.ask(DESCRIBE);
        List<GroupSummary> listed = shard.list();

        shard.run(RELEASE_MILLIS + CHECK_MILLIS + 100);

        assertThat(shard.list()).isEqualTo(listed);
        assertThat(shard.isEvicted("g")).isTrue();
        assertThat(shard.owned()).containsExactly("g");
        assertThat(shard.ask(DESCRIBE)).isEqualTo(described);
    }

    @Test
    void emptyGroup_thatHoldsItsClaim_staysThoughNobodyAsks() {
        shard.lead();

        shard.run(RELEASE_MILLIS - 100);

        assertThat(shard.settledGroup("g")).isPresent();
    }

    @Test
    void group_thatIsAskedForRegularly_isNotLoadedAgain() {
        int loads = shard.loads();

        for (int i = 0; i < 30; i++) {
            shard.run(RELEASE_MILLIS / 2);
            shard.ask(DESCRIBE);
        }

        assertThat(shard.loads()).isEqualTo(loads);
    }

    @Test
    void evictedGroup_isDeletedWhenItsOffsetsExpire() {
        awaitEviction("g");
        shard.run(2 * CHECK_MILLIS);
        assertThat(shard.isEvicted("g")).isTrue();

        shard.expireOffsets();
        shard.run(CHECK_MILLIS);

        assertThat(shard.list()).isEmpty();
        assertThat(shard.owned()).isEmpty();
    }

    @Test
    void reader_ofAnEvictedGroup_doesNotPostponeItsEnd() {
        awaitEviction("g");
        shard.expireOffsets();

        shard.run(CHECK_MILLIS / 2);
        shard.ask(DESCRIBE);
        shard.run(CHECK_MILLIS / 2);

        assertThat(shard.list()).isEmpty();
    }

    @Test
    void join_ofAnEvictedGroup_continuesItsEpochs_andGetsPartitions() {
        awaitEviction("g");
        int epoch = shard.list().get(0).groupEpoch();

        Response.ConsumerHeartbeatResponse answer = shard.joined("g", "n");

        assertThat(answer.memberEpoch()).isEqualTo(epoch + 1);
        assertThat(answer.assignment()).isNotNull().isNotEqualTo(Partitions.none());
    }

    @Test
    void newLeader_doesNotKeepTheDormantGroupsThatItVisits() {
        awaitEviction("g");

        shard.lead();

        assertThat(shard.isEvicted("g")).isTrue();
    }

    @Test
    void evictedStreamsGroup_watchesNoTopics_soItsNextJoinWaitsForThem() {
        // Given
        shard.ask(streams("s", "m", MemberHeartbeat.JOIN_EPOCH, "orders"));
        shard.ask(streams("s", "m", MemberHeartbeat.LEAVE_EPOCH, "orders"));
        awaitEviction("s");
        assertThat(shard.watched()).isEmpty();
        shard.topicsAreSilent();

        // When
        CompletableFuture<Response> join =
                shard.leader().submit(streams("s", "m", MemberHeartbeat.JOIN_EPOCH, "orders"));
        shard.run(100);
        assertThat(join).isNotDone();
        shard.leader().topicsReported(new TopicReport(List.of(), shard.watched(), Set.of()));
        shard.run(100);

        // Then
        assertThat(join).isDone();
        assertThat(shard.list()).extracting(GroupSummary::state).endsWith(GroupState.NOT_READY);
    }

    @Test
    void group_createdAndEvictedDuringTheFirstScan_isAnnounced() {
        OwnedGroupsAnnouncer announcer = new OwnedGroupsAnnouncer(0, 1, shard);
        announcer.changed("created", true);
        announcer.changed("deleted", false);

        announcer.start(new TreeSet<>(Set.of("deleted", "kept")), List.of());

        assertThat(shard.owned()).containsExactly("created", "kept");
    }

    private void awaitEviction(String groupId) {
        shard.run(RELEASE_MILLIS + 100);
        assertThat(shard.isEvicted(groupId)).isTrue();
    }
}
