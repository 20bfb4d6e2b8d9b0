package io.muster.runtime;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.muster.admin.health.HealthSampler;
import io.muster.admin.health.LagHistory;
import io.muster.admin.health.SampledGroups;
import io.muster.admin.health.SamplerConfig;
import io.muster.admin.health.SamplerSetup;
import io.muster.core.collection.Partitions;
import io.muster.core.message.ClaimOutcome;
import io.muster.core.message.GroupCommand;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.ObservedGroup;
import io.muster.core.message.Response;
import io.muster.core.migration.ClassicConversion;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.ClassicSubscription;
import io.muster.core.value.member.ClientInfo;
import io.muster.rpc.proto.AdminWire.GroupListing;
import io.muster.rpc.proto.AdminWire.GroupType;
import io.muster.rpc.proto.AdminWire.MigrationCheck.Verdict;
import io.muster.runtime.log.TenantLimit;
import io.muster.runtime.query.GroupObservation;
import io.muster.runtime.query.GroupQueries;
import io.muster.runtime.query.GroupSelection;
import io.muster.runtime.query.GroupSummary;
import io.muster.runtime.query.LeaderSnapshot;
import io.muster.runtime.query.TenantUsage;
import io.muster.session.BatchedOffsets;
import io.muster.session.BrokerClassicGroups;
import io.muster.session.BrokerOffsets.Position;
import io.muster.session.BrokerOffsets.Reading;
import io.muster.session.OneShard;
import io.muster.session.RefusalTable;
import io.muster.session.ShardLeadership;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The sampler over a real shard's leader, in virtual time. Each partition is ten records behind. */
class SampledShardTest {
    private static final int TICKS_PER_INTERVAL = 4;

    private final ShardFixture shard = new ShardFixture();
    private final Shards shards = new Shards();
    private final Brokers brokers = new Brokers();
    private final SampledGroups samples = new SampledGroups(shards, number -> shard.leader());
    private final Queue<Runnable> samplerThread = new ArrayDeque<>();
    private final List<ObservedGroup.Member> seenByGateways = new ArrayList<>();
    private final List<String> askedOfGateways = new ArrayList<>();
    private HealthSampler sampler = sampler(true);
    private boolean behind;
    private boolean joinUnanswered;

    @BeforeEach
    void lead() {
        shard.lead();
    }

    @Tag("full")
    @Test
    void manyGroups_makeARoundLonger_andNoBatchLarger_andWriteNothing() {
        join(1_100);
        int entries = shard.entries();

        tick(2);
        assertThat(samples.counts().getUnsampled()).isEqualTo(600);
        tick(4);

        assertThat(brokers.batches).containsExactly(250, 250, 250, 250, 100, 250);
        assertThat(samples.all())
                .hasSize(1_100)
                .allMatch(group -> group.getHealth().getLag() == 30);
        assertThat(shard.entries()).isEqualTo(entries);
    }

    @Test
    void backlog_pausesTheRound_whichThenGoesOn() {
        join(3);
        behind = true;

        tick(2 * TICKS_PER_INTERVAL);
        assertThat(brokers.batches).isEmpty();
        behind = false;
        tick(1);

        assertThat(brokers.batches).containsExactly(3);
    }

    @Test
    void fewGroups_areSampledOncePerInterval() {
        join(3);

        tick(3 * TICKS_PER_INTERVAL);

        assertThat(brokers.batches).containsExactly(3, 3, 3);
        assertThat(brokers.listings).isEqualTo(3);
    }

    @Test
    void silentBrokers_getFourBatchesAtMost_andTheirFailureIsShown() {
        join(1);
        brokers.answer = new CompletableFuture<>();

        tick(10 * TICKS_PER_INTERVAL);
        brokers.answer.completeExceptionally(new IOException("no answer"));
        runSamplerThread();

        assertThat(brokers.batches).hasSize(4);
        assertThat(only().getHealth().hasLag()).isFalse();
        assertThat(only().getHealth().getLagTrouble()).endsWith("no answer");
    }

    @Test
    void follower_asksNothing_showsNothing_andBeginsAtOnceWhenItLeads() {
        join(1);
        tick(1);

        shards.leadership = new ShardLeadership(0, 2, "node2", false);
        assertThat(samples.all()).isEmpty();
        tick(2 * TICKS_PER_INTERVAL);
        assertThat(brokers.batches).hasSize(1);
        assertThat(brokers.listings).isEqualTo(1);

        shards.leadership = new ShardLeadership(0, 3, "node1", true);
        tick(1);
        assertThat(samples.all()).hasSize(1);
    }

    @Test
    void samplerThatIsOff_asksNothing() {
        sampler = sampler(false);
        join(1);

        tick(2 * TICKS_PER_INTERVAL);

        assertThat(brokers.batches).isEmpty();
        assertThat(brokers.listings).isZero();
    }

    @Test
    void endedRebalances_areCountedOnce_andADeletedGroupIsForgotten() {
        join(1);
        tick(TICKS_PER_INTERVAL);

        shard.ask(SampleHeartbeats.beat("g0", "m", MemberHeartbeat.LEAVE_EPOCH));
        tick(2 * TICKS_PER_INTERVAL);
        assertThat(only().getHealth().getEndedRebalances()).isEqualTo(1);

        shard.ask(new GroupCommand.Delete("g0"));
        shard.run(1_000);
        tick(TICKS_PER_INTERVAL);
        assertThat(samples.all()).isEmpty();
    }

    @Test
    void classicGroup_isListedWhileAMemberUsesAGateway_andCanMigrateOnceAllDo() {
        brokers.classicMembers = List.of("a", "b");
        tick(TICKS_PER_INTERVAL);
        assertThat(samples.all()).isEmpty();

        seenByGateways.add(new ObservedGroup.Member("a", 1, null, null, false));
        tick(TICKS_PER_INTERVAL);
        assertThat(only().getType()).isEqualTo(GroupType.GROUP_TYPE_CLASSIC);
        assertThat(only().getHealth().getLag()).isEqualTo(20);
        assertThat(only().getMigration().getVerdict()).isEqualTo(Verdict.VERDICT_BLOCKED);
        assertThat(only().getMigration().getText()).contains("do not use a gateway of Muster: b");

        seenByGateways.add(new ObservedGroup.Member("b", 1, null, null, false));
        tick(TICKS_PER_INTERVAL);
        assertThat(only().getMigration().getVerdict()).isEqualTo(Verdict.VERDICT_READY);

        brokers.classicMembers = null;
        tick(TICKS_PER_INTERVAL);
        assertThat(samples.all()).isEmpty();
    }

    @Test
    void classicGroup_whoseMemberIsNeverThereAtASample_isListedUntilTheBrokerDeletesIt() {
        brokers.classicMembers = List.of();
        tick(TICKS_PER_INTERVAL);
        assertThat(samples.all()).isEmpty();

        seenByGateways.add(new ObservedGroup.Member("crashed", 1, null, null, false));
        tick(TICKS_PER_INTERVAL);
        assertThat(only().getState()).isEqualTo("EMPTY");

        seenByGateways.clear();
        tick(TICKS_PER_INTERVAL);
        assertThat(only().getState()).isEqualTo("EMPTY");

        brokers.classicMembers = null;
        tick(TICKS_PER_INTERVAL);
        assertThat(samples.all()).isEmpty();
    }

    @Test
    void classicGroup_whoseMemberCrashesBeforeItsJoinIsAnswered_isListed() {
        brokers.classicMembers = List.of("static");
        joinUnanswered = true;

        tick(TICKS_PER_INTERVAL);

        assertThat(only().getMigration().getVerdict()).isEqualTo(Verdict.VERDICT_UNKNOWN);
    }

    @Test
    void emptyClassicGroups_takeTurnsOfTheirOwn() {
        brokers.foreign = List.of("live");
        brokers.abandoned =
                IntStream.range(0, 700).mapToObj(number -> "abandoned" + number).toList();

        tick(3 * TICKS_PER_INTERVAL);

        assertThat(askedOfGateways).hasSize(753).containsAll(brokers.abandoned);
    }

    @Test
    void classicGroupsThatUseNoGateway_takeTurns_andDoNotDelayTheOthers() {
        join(1);
        brokers.foreign =
                IntStream.range(0, 1_200).mapToObj(number -> "foreign" + number).toList();

        tick(3 * TICKS_PER_INTERVAL);

        assertThat(brokers.batches).containsExactly(1, 1, 1);
        assertThat(askedOfGateways).hasSize(1_500).containsAll(brokers.foreign);
    }

    private GroupListing only() {
        assertThat(samples.all()).hasSize(1);
        return samples.all().get(0);
    }

    private void join(int groups) {
        IntStream.range(0, groups).forEach(number -> shard.joined("g" + number, "m"));
        shard.run(3_000);
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            sampler.tick();
            runSamplerThread();
        }
    }

    private void runSamplerThread() {
        while (!samplerThread.isEmpty()) {
            samplerThread.remove().run();
        }
    }

    private HealthSampler sampler(boolean enabled) {
        SamplerSetup setup = new SamplerSetup(
                new SamplerConfig(enabled, Duration.ofSeconds(10), Duration.ofMinutes(1)),
                Optional.of(brokers),
                Optional.of(brokers),
                Long.MAX_VALUE);
        InstantSource clock = () -> Instant.ofEpochMilli(shard.wallMillis());
        return new HealthSampler(
                setup,
                shards,
                number -> new RunningLeader(),
                (groupId, question, report) -> {
                    askedOfGateways.add(groupId);
                    report.accept(new ClaimOutcome.Observed(new ObservedGroup(seenByGateways, !joinUnanswered)));
                },
                new RefusalTable(),
                new LagHistory(setup, clock),
                samples,
                clock,
                shard::wallMillis,
                samplerThread::add);
    }

    private static final class Shards extends OneShard {
        ShardLeadership leadership = new ShardLeadership(0, 1, "node1", true);

        @Override
        public ShardLeadership leadership(int number) {
            return leadership;
        }
    }

    /** Runs the shard's thread while the sampler waits for it. */
    private final class RunningLeader implements GroupQueries {
        @Override
        public boolean isBehind() {
            return behind;
        }

        @Override
        public List<TenantUsage> tenants() {
            throw new AssertionError("is not sampled");
        }

        @Override
        public CompletableFuture<Response> limitTenant(TenantLimit limit) {
            throw new AssertionError("would change the shard");
        }

        @Override
        public CompletableFuture<List<Supplier<Optional<LeaderSnapshot>>>> peek(List<String> groupIds) {
            CompletableFuture<List<Supplier<Optional<LeaderSnapshot>>>> peeked =
                    shard.leader().peek(groupIds);
            shard.run(0);
            return peeked;
        }

        @Override
        public List<String> groupIds() {
            return shard.leader().groupIds();
        }

        @Override
        public CompletableFuture<List<GroupSummary>> listGroups(GroupSelection selection) {
            throw new AssertionError("would confirm the leadership");
        }

        @Override
        public CompletableFuture<GroupObservation> observe(String groupId) {
            throw new AssertionError("would load the group");
        }

        @Override
        public CompletableFuture<Optional<LeaderSnapshot>> snapshot(String groupId) {
            throw new AssertionError("would load the group");
        }

        @Override
        public Runnable watch(String groupId, Runnable changed) {
            throw new AssertionError("would burden each change");
        }
    }

    private static final class Brokers implements BatchedOffsets, BrokerClassicGroups {
        final List<Integer> batches = new ArrayList<>();
        CompletableFuture<Boolean> answer = completedFuture(true);

        /** Null if the broker has no group "classic". */
        @Nullable
        List<String> classicMembers;

        List<String> abandoned = List.of();
        List<String> foreign = List.of();
        int listings;

        @Override
        public Map<String, CompletableFuture<Reading>> readAll(Map<String, Partitions<String>> assigned) {
            if (!assigned.isEmpty()) {
                batches.add(assigned.size());
            }
            Map<String, CompletableFuture<Reading>> readings = new HashMap<>();
            assigned.forEach((groupId, partitions) -> readings.put(groupId, answer.thenApply(any -> read(partitions))));
            return readings;
        }

        private static Reading read(Partitions<String> partitions) {
            List<Position> positions = new ArrayList<>();
            partitions.forEach((topic, number) ->
                    positions.add(new Position(topic, number, OptionalLong.of(5), OptionalLong.of(15))));
            return new Reading(positions, Optional.empty());
        }

        @Override
        public CompletableFuture<Map<Position, Long>> countLeadingGaps(Set<Position> positions) {
            return completedFuture(Map.of());
        }

        @Override
        public CompletableFuture<GroupIds> list() {
            listings++;
            if (classicMembers == null) {
                return completedFuture(new GroupIds(foreign, abandoned));
            }
            return completedFuture(
                    classicMembers.isEmpty()
                            ? new GroupIds(List.of(), List.of("classic"))
                            : new GroupIds(List.of("classic"), List.of()));
        }

        @Override
        public CompletableFuture<Optional<Description>> describe(String groupId) {
            return completedFuture(Optional.ofNullable(classicMembers)
                    .map(ids -> new Description(
                            ClassicConversion.State.STABLE,
                            "range",
                            false,
                            ids.stream().map(id -> member(id, ids.indexOf(id))).toList())));
        }

        @Override
        public CompletableFuture<Optional<String>> markOf(String groupId, String claimName) {
            throw new AssertionError("is not sampled");
        }

        private static ClassicConversion.Listed member(String id, int partition) {
            return new ClassicConversion.Listed(
                    id,
                    null,
                    new ClientInfo("client", "/127.0.0.1"),
                    new ClassicSubscription(
                            new ClassicProfile(45_000, List.of("range"), 3),
                            30_000,
                            List.of("orders"),
                            null,
                            Partitions.none()),
                    Partitions.copyOf(Map.of("orders", List.of(partition))),
                    false);
        }
    }
}
