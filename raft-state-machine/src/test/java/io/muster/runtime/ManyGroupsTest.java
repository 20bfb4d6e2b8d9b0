package io.muster.runtime;

import static io.muster.runtime.SampleHeartbeats.beat;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.core.GroupEngine;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.state.Group;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupState;
import io.muster.runtime.query.GroupDirectory;
import io.muster.runtime.query.GroupSelection;
import io.muster.runtime.query.GroupSummary;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A shard with more groups than a new leader reads at once. */
final class ManyGroupsTest {
    private static final int GROUPS = 100;
    private static final CoordinatorConfig.TypeDefaults DEFAULTS = CoordinatorConfig.TypeDefaults.KAFKA;

    private final ShardFixture shard = new ShardFixture();

    @BeforeEach
    void createGroups() {
        shard.lead();
        for (int i = 0; i < GROUPS; i++) {
            shard.joined("g" + i, "m");
        }
    }

    @Test
    void list_ofANewLeader_readsTheStoreOnlyOnce() {
        shard.lead();
        List<GroupSummary> first = shard.list();
        int reads = shard.loads() + shard.scans() + shard.batchReads();

        assertThat(shard.list()).hasSize(GROUPS).isEqualTo(first);
        assertThat(shard.loads() + shard.scans() + shard.batchReads()).isEqualTo(reads);
    }

    @Test
    void list_ofANewLeader_equalsTheLastLeaders_andLoadsNoGroupByItself() {
        shard.joined("g1", "n");
        shard.ask(beat("g2", "m", ConsumerHeartbeat.LEAVE_EPOCH));
        List<GroupSummary> before = shard.list();
        int loads = shard.loads();
        int batchReads = shard.batchReads();

        shard.lead();

        assertThat(shard.list()).isEqualTo(before);
        assertThat(shard.loads()).isEqualTo(loads);
        assertThat(shard.batchReads()).isEqualTo(batchReads + 1);
    }

    @Test
    void page_ofANewLeader_isFilled_thoughItsFilterDropsUnreadGroups() {
        List.of("g1", "g11", "g3", "g4").forEach(id -> shard.ask(beat(id, "m", ConsumerHeartbeat.LEAVE_EPOCH)));
        GroupDirectory directory = new GroupDirectory(shard, GroupEngine.create()::evolve);

        assertThat(directory.list(new GroupSelection("", "", Set.of(), Set.of(GroupState.EMPTY), "", 3)))
                .extracting(GroupSummary::groupId)
                .containsExactly("g1", "g11", "g3");
    }

    @Test
    void list_showsWhatChangedSinceTheLastOne() {
        // Given
        shard.lead();
        shard.list();

        // When
        shard.joined("a", "m");
        shard.ask(beat("g0", "m", ConsumerHeartbeat.LEAVE_EPOCH));
        shard.ask(new GroupCommand.Delete("g0"));
        shard.joined("g1", "n");

        // Then
        assertThat(shard.list())
                .extracting(group -> group.groupId() + ":" + group.members())
                .startsWith("a:1", "g1:2", "g10:1");
    }

    @Test
    void directory_listedBeforeItsScan_keepsAChangeThatOvertakesItsRead() {
        // Given
        AtomicReference<Runnable> duringRead = new AtomicReference<>();
        GroupDirectory directory = new GroupDirectory(shard, (group, record) -> {
            Objects.requireNonNull(duringRead.get()).run();
            return shard.settledGroup(group.id()).orElseThrow();
        });
        duringRead.set(() -> directory.note(Group.absent("g0")));

        // When
        assertThat(directory.list(GroupSelection.ALL)).hasSize(GROUPS);

        // Then
        assertThat(directory.list(GroupSelection.ALL))
                .extracting(GroupSummary::groupId)
                .doesNotContain("g0");
    }

    @Test
    void newLeader_leavesTheFirstHeartbeatsAlone_andVisitsAllWithinASession() {
        int loads = shard.loads();
        int scans = shard.scans();

        shard.lead();
        shard.run(DEFAULTS.heartbeatIntervalMillis() - 100);
        assertThat(shard.loads()).isEqualTo(loads);
        assertThat(shard.scans()).as("only the ids are scanned").isEqualTo(scans + 1);

        shard.run(DEFAULTS.sessionTimeoutMillis() / 2);
        assertThat(shard.loads()).isEqualTo(loads + GROUPS);
        assertThat(shard.scans()).as("the remnants follow").isEqualTo(scans + 2);

        shard.run(DEFAULTS.sessionTimeoutMillis());
        assertThat(shard.list()).hasSize(GROUPS).allMatch(group -> group.members() == 0);
    }

    @Test
    void visits_doNotPileUp_whileTheThreadIsBusy() {
        shard.lead();
        int loads = shard.loads();

        shard.work(DEFAULTS.sessionTimeoutMillis());
        shard.run(10);

        assertThat(shard.loads() - loads).isBetween(1, 20);
    }

    @Test
    void sender_thatIsKept_sharesTheStringsOfItsGroup() {
        Group group = shard.settledGroup("g0").orElseThrow();
        MemberHeartbeat.Sender sent = beat("g0", "m", 1).sender();

        MemberHeartbeat.Sender kept = group.intern(sent);

        assertThat(kept).isEqualTo(sent);
        assertThat(kept.groupId()).isSameAs(group.id());
        assertThat(kept.client())
                .isSameAs(group.typed().find("m").orElseThrow().profile().client());
    }
}
