package io.muster.server.monitoring;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.micrometer.core.instrument.Timer;
import io.muster.capacity.DiskReading;
import io.muster.capacity.DiskState;
import io.muster.capacity.ShardSizes;
import io.muster.core.claim.ClaimStatus;
import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.core.value.assignment.AssignorFailure;
import io.muster.core.value.history.HistoryEntry;
import io.muster.gateway.metrics.Meters;
import io.muster.node.NodeShards;
import io.muster.raft.RatisNode;
import io.muster.raft.ShardStatus;
import io.muster.runtime.budget.StateBudget;
import io.muster.runtime.query.ClaimCounts;
import io.muster.runtime.query.GroupCounts;
import io.muster.runtime.query.ShardCounters;
import io.muster.runtime.query.ShardCounters.Count;
import io.muster.runtime.query.ShardHealth.OverdueTopics;
import java.util.EnumSet;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Publishes what the coordinator, Raft and the store know of one shard. A scrape asks nothing of the shard's thread. */
public final class ShardMeters {
    /** The gauges of one scrape share one count of the groups. */
    private static final long COUNT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final int shard;
    private final NodeShards shards;
    private final Meters meters;

    @GuardedBy("this")
    private @Nullable GroupCounts counts;

    @GuardedBy("this")
    private long countedNanos;

    private ShardMeters(int shard, NodeShards shards, Meters meters) {
        this.shard = shard;
        this.shards = shards;
        this.meters = meters.with("shard", Integer.toString(shard));
    }

    /** Registers the meters of all of a node's shards. The warm-up's scratch shard is none of them. */
    public static void register(NodeShards shards, Meters meters) {
        meters.gauge("muster.coordinator.gateways", "Gateways connected to this node", shards.gateways()::count);
        registerDisk(() -> shards.disk().orElseThrow(), meters);
        meters.flag("muster.disk.hung", "Whether writes to the data directory take over 5 s", shards::isDiskHung);
        for (int shard = 0; shard < shards.count(); shard++) {
            ShardMeters one = new ShardMeters(shard, shards, meters);
            one.registerDecisions(shards.leader(shard).counters());
            one.registerHealth();
            one.registerGroups();
            one.registerState(shards.leader(shard).budget());
        }
    }

    /** Registers the meters that last as long as a Raft server. */
    public static void registerRaft(NodeShards shards, RatisNode raft, Meters meters) {
        raft.links().listen(nodeIds -> {
            meters.removeAll("muster.raft.peer.");
            nodeIds.forEach(id -> meters.with("peer", id)
                    .flag(
                            "muster.raft.peer.reachable",
                            "Whether that node's raft port answers this node",
                            () -> raft.links().reaches(id)));
        });
        for (int shard = 0; shard < shards.count(); shard++) {
            new ShardMeters(shard, shards, meters).registerRaft(raft);
        }
    }

    /** Removes what {@link #registerRaft(NodeShards, RatisNode, Meters)} has registered. */
    public static void removeRaft(Meters meters) {
        meters.removeAll("muster.raft.");
        meters.removeAll("muster.store.");
    }

    private static void registerDisk(Supplier<DiskReading> disk, Meters meters) {
        meters.gauge(
                "muster.disk.free.bytes",
                "Free space on the data directory's disk",
                () -> disk.get().freeBytes());
        meters.gauge(
                "muster.disk.size.bytes",
                "Size of the data directory's disk",
                () -> disk.get().totalBytes());
        for (DiskState state : DiskState.values()) {
            meters.with("state", state)
                    .flag(
                            "muster.disk.state",
                            "Whether the disk is in this state",
                            () -> disk.get().state() == state);
        }
    }

    private void registerDecisions(ShardCounters counters) {
        Map.of("accepted", Count.ACCEPTED_HEARTBEATS, "refused", Count.REFUSED_HEARTBEATS)
                .forEach((outcome, count) -> meters.with("outcome", outcome)
                        .counter(
                                "muster.coordinator.heartbeats",
                                "Heartbeats that the leader checked or was told of",
                                () -> counters.get(count)));
        Map.of("granted", Count.GRANTED_ADMISSIONS, "refused", Count.REFUSED_ADMISSIONS)
                .forEach((outcome, count) -> meters.with("outcome", outcome)
                        .counter(
                                "muster.coordinator.admissions",
                                "Checks of offset commits, each for one or more",
                                () -> counters.get(count)));
        for (HistoryEntry.Reason reason : EnumSet.complementOf(EnumSet.of(
                HistoryEntry.Reason.DELETED,
                HistoryEntry.Reason.TASKS_ORPHANED,
                HistoryEntry.Reason.FROZEN,
                HistoryEntry.Reason.OFFSETS_RESET,
                HistoryEntry.Reason.CHANGELOG_DELETED,
                HistoryEntry.Reason.REPAIR_ENDED,
                HistoryEntry.Reason.RETURNED))) {
            meters.with("reason", reason)
                    .counter("muster.coordinator.rebalances", "New group epochs", () -> counters.rebalances(reason));
        }
        for (AssignorFailure.Reason reason : AssignorFailure.Reason.values()) {
            meters.with("reason", reason)
                    .counter(
                            "muster.coordinator.assignor.failures",
                            "Runs of custom assignors that gave no target",
                            () -> counters.assignorFailures(reason));
        }
        meters.counter(
                "muster.coordinator.failures",
                "Decisions that ended in an exception",
                () -> counters.get(Count.FAILURES));
    }

    private void registerHealth() {
        meters.flag("muster.coordinator.stuck", "Whether the shard's thread is stuck", () -> shards.isStuck(shard));
        meters.seconds(
                "muster.coordinator.backlog.seconds",
                "How long the oldest command, broker operation or new group's join has waited for its turn",
                shards.leader(shard)::backlogMillis);
        meters.gauge(
                "muster.coordinator.failing.groups",
                "Groups with a failed decision in the last minute",
                () -> shards.health(shard).failingGroups().size());
        meters.gauge(
                "muster.coordinator.overdue.topics",
                "Topics that groups need and no gateway has reported in time",
                () -> shards.health(shard)
                        .overdueTopics()
                        .map(OverdueTopics::count)
                        .orElse(0));
    }

    private void registerGroups() {
        for (GroupType type : GroupType.values()) {
            Meters ofType = meters.with("protocol", type);
            ofType.gauge(
                    "muster.coordinator.members",
                    "Members of groups",
                    () -> groupCounts().members(type));
            for (GroupState state : EnumSet.complementOf(EnumSet.of(GroupState.DEAD))) {
                ofType.with("state", state)
                        .gauge(
                                "muster.coordinator.groups",
                                "Groups",
                                () -> groupCounts().groups(type, state));
            }
        }
        registerClaims(ClaimStatus.HELD, ClaimCounts::held);
        registerClaims(ClaimStatus.WAITING, ClaimCounts::waiting);
        registerClaims(ClaimStatus.IN_TROUBLE, ClaimCounts::failing);
    }

    private void registerState(StateBudget budget) {
        meters.gauge(
                "muster.coordinator.state.used.bytes", "Heap that the leader charges to the groups", budget::usedBytes);
        meters.gauge(
                "muster.coordinator.state.budget.bytes",
                "Heap for the groups; beyond it new state is refused",
                budget::limitBytes);
        meters.counter(
                "muster.coordinator.state.refusals", "Requests for new state that found no room", budget::refusals);
    }

    private void registerClaims(ClaimStatus status, ToLongFunction<ClaimCounts> count) {
        meters.with("status", status)
                .gauge(
                        "muster.coordinator.claims",
                        "Claims of groups on the brokers",
                        () -> count.applyAsLong(groupCounts().claims()));
    }

    private void registerRaft(RatisNode raft) {
        Supplier<ShardStatus> status = () -> raft.status(shard);
        Supplier<ShardSizes> sizes = () -> raft.sizes(shard);
        meters.flag("muster.raft.has.leader", "Whether this node knows a leader", () -> shards.hasLeader(shard));
        meters.flag(
                "muster.raft.is.leader",
                "Whether this node leads",
                () -> shards.leadership(shard).here());
        meters.counter(
                "muster.raft.leader.changes",
                "Elected leaders that this node has seen",
                () -> status.get().leaderChanges());
        gauge("muster.raft.term", "The current term", status, ShardStatus::term);
        gauge("muster.raft.commit.index", "The last committed entry", status, ShardStatus::commitIndex);
        gauge("muster.raft.applied.index", "The last entry in the store", status, ShardStatus::appliedIndex);
        gauge("muster.raft.snapshot.index", "The last entry in a snapshot", status, ShardStatus::snapshotIndex);
        gauge("muster.raft.log.size.bytes", "Size of the log's files", sizes, ShardSizes::logBytes);
        gauge("muster.store.size.bytes", "Size of the store's files", sizes, ShardSizes::storeBytes);
        gauge(
                "muster.raft.snapshot.size.bytes",
                "Size of the snapshots' files that the store does not share",
                sizes,
                ShardSizes::snapshotBytes);
        Timer commits =
                meters.histogram("muster.raft.commit.duration", "Time from a proposal until the leader has applied it");
        raft.log(shard).observeCommits(nanos -> commits.record(nanos, TimeUnit.NANOSECONDS));
    }

    private <T> void gauge(String name, String help, Supplier<T> source, ToLongFunction<T> value) {
        meters.gauge(name, help, () -> value.applyAsLong(source.get()));
    }

    private synchronized GroupCounts groupCounts() {
        if (counts == null || System.nanoTime() - countedNanos > COUNT_INTERVAL_NANOS) {
            counts = shards.leader(shard).groupCounts();
            countedNanos = System.nanoTime();
        }
        return counts;
    }
}
