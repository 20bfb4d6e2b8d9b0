package io.muster.core.message;

import io.muster.core.value.claim.Claim;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.history.HistoryDetail;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.steering.Constraint;
import io.muster.core.value.steering.PoolPartitions;
import io.muster.core.value.steering.SeekGuard;
import io.muster.core.value.steering.SeekPosition;
import io.muster.core.value.steering.SeekRequest;
import io.muster.core.value.topology.TopicFacts;
import java.util.EnumSet;
import java.util.Set;

/**
 * The record format that a cluster has agreed to write. Each shard's log stores it, and it never falls. An operator raises it once
 * every node can read the next level, so no node meets a record that it cannot read.
 *
 * <p>A new kind of record, or a new value in one, gets its level in {@link #of}, and decisions that would write it ask
 * {@code DecisionContext.featureLevel} first. It joins {@link #SUPPORTED} if no release has that level yet, and raises it otherwise.
 */
public final class FeatureLevel {
    /** The level of a shard that was never raised; a shard that is new starts at that of its first leader. */
    public static final int FIRST = 1;

    /** The level from which the topics of a group's basis have racks. */
    public static final int PARTITION_RACKS = 2;

    /** The level from which a Streams group keeps the configs that its last target was computed on. */
    public static final int ASSIGNMENT_CONFIGS = 2;

    /** The level from which a group stores each member's connections. */
    public static final int COMMIT_CONNECTIONS = 3;

    /** The level from which a silent member's session goes on through a change of leader. */
    public static final int SESSION_REMAINDERS = 4;

    /** The level from which nodes can be added and removed. */
    public static final int NODE_DIRECTORY = 5;

    /** The level from which the history says when a rebalance ended. */
    public static final int REBALANCE_ENDINGS = 5;

    /** The level from which a group can be frozen. */
    public static final int FREEZES = 5;

    /** The level from which a consumer group can have classic members, and live groups can change their protocol. */
    public static final int CLASSIC_MEMBERS = 5;

    /** The level from which a Streams member keeps the epoch since which it has held each active task. */
    public static final int TASK_EPOCHS = 6;

    /** The level from which a Streams group remembers the tasks of processes that have left. */
    public static final int FORMER_PROCESSES = 6;

    /** The level from which Muster numbers the topologies of a Streams group whose clients send no topology epoch. */
    public static final int TOPOLOGY_VERSIONS = 7;

    /** The level from which a Streams topology may read source topics by pattern. */
    public static final int SOURCE_PATTERNS = 7;

    /** The level from which a Streams application's shutdown spares the members that join later. */
    public static final int SHUTDOWN_EXEMPTIONS = 7;

    /** The level from which Streams instances wait for a classic application to leave their group. */
    public static final int WAITING_INSTANCES = 7;

    /** The level from which a group can have a grace time. An earlier gateway also reports closed connections that say nothing of the client. */
    public static final int GRACE_TIMES = 8;

    /** The level from which an operator can pause partitions and drain members. */
    public static final int CONSTRAINTS = 8;

    /** The level from which an operator can set the offsets of a group that runs. */
    public static final int SEEKS = 8;

    /** The level from which a consumer whose assignment stays gets a new epoch without a record. */
    public static final int UNSTORED_STEPS = 8;

    /** The level from which a hung member that an operator has removed gets no work when it returns. */
    public static final int QUARANTINES = 9;

    /** The level from which a seek may have a guard or a timeout, or skip one record. */
    public static final int GUARDED_SEEKS = 9;

    /** The level from which a history entry stores fields instead of a sentence. */
    public static final int TYPED_HISTORY = 9;

    /** The level from which a group's config can name an assignor by an alias. */
    public static final int ASSIGNOR_ALIASES = 9;

    /** The level from which a topology version keeps what the brokers said about its topics. */
    public static final int TOPIC_FACTS = 9;

    /** The level from which an operator can approve a topology from its description. */
    public static final int DESCRIBED_VERSIONS = 9;

    /** The level from which a claim's subscription names topics. An older release would not find the mark in it. */
    public static final int CLAIM_SUBSCRIPTIONS = 9;

    /** The level from which a group can have the producers of its removed members fenced. */
    public static final int PRODUCER_FENCES = 9;

    /** The level from which heartbeat intervals are shortened. An older leader would hold a response for longer than such an interval. */
    public static final int SHORT_HEARTBEATS = 9;

    /** The level from which a new leader admits commits on the connections on record before its fence. Older leaders record too little. */
    public static final int ROUTINE_COMMITS = 10;

    /** The level from which a group can store its tenant, and a shard the limits of tenants. */
    public static final int TENANTS = 10;

    /** The level from which a group can turn short heartbeat intervals off. An older leader would ignore that. */
    public static final int SHORT_HEARTBEAT_CONFIGS = 10;

    /** The level from which the claim leaves a stopped group early. An older leader would let its offsets expire that much sooner. */
    public static final int EARLY_RELEASES = 10;

    /** The level from which a group can be assigned by load. */
    public static final int LOAD_PLANS = 10;

    /** A gateway that supports this level can read offsets without the checks of a seek. */
    public static final int BEST_EFFORT_READS = 10;

    /** The level from which a group of classic members can be adopted. An older leader would give it back. */
    public static final int ADOPTION = 11;

    /** The level from which Muster can give a group's partitions their start offsets. */
    public static final int START_OFFSETS = 11;

    /** The level from which the history has resets of offsets, their expiry, and deleted changelogs. */
    public static final int LOSS_HISTORY = 11;

    /** The level from which a classic member is stored with its role, so that an adopted group has a leader. */
    public static final int CLASSIC_LEADERS = 12;

    /** The level from which a node's setting adopts groups. An older leader would give them back. */
    public static final int ADOPTION_BY_DEFAULT = 12;

    /** The level from which the members of an adopted group need no assignor in common. An older leader would end them all. */
    public static final int MIXED_ASSIGNORS = 12;

    /** The level from which a group's config decides whether smaller sizes are tried. An older leader would ignore it. */
    public static final int LOAD_TRIALS = 12;

    /** The history says that a classic member left because of its poll timeout. */
    public static final int POLL_TIMEOUTS = 12;

    /** The level from which a group can have pools, and a seek can rewind each partition to an offset of its own. */
    public static final int POOLS = 12;

    /** The level from which a group can have its stalled partitions repaired. */
    public static final int REPAIRS = 12;

    /** The level from which a group stores its topics' partition counts, so that added partitions start at their beginning. */
    public static final int ADDED_PARTITIONS = 13;

    /** The level from which a pool can store that its members may be reading at the brokers. */
    public static final int POOLS_AWAY = 13;

    /** The level of 0.7.0, the oldest release that can run beside this one. No decision is made below it (ADR 2). */
    public static final int FLOOR = 12;

    /** The highest level that this version reads. */
    public static final int SUPPORTED = 13;

    private static final Set<Reason> REASONS_OF_CONSTRAINTS = EnumSet.of(
            Reason.PAUSED, Reason.RESUMED, Reason.DRAINING, Reason.DRAIN_ENDED, Reason.SEEK_STARTED, Reason.SEEK_ENDED);

    private FeatureLevel() {}

    /** The level from which a seek may start. */
    public static int of(SeekRequest request) {
        if (request.position().kind() == SeekPosition.Kind.REWIND) {
            return POOLS;
        }
        return request.isSkip() || !request.guard().equals(SeekGuard.NONE) || request.searchMillis() != 0
                ? GUARDED_SEEKS
                : SEEKS;
    }

    /** The level from which a record may be written. */
    public static int of(GroupRecord record) {
        if (record instanceof CommonRecord.CommitConnectionSet) {
            return COMMIT_CONNECTIONS;
        }
        if (record instanceof CommonRecord.SessionRemainderSet) {
            return SESSION_REMAINDERS;
        }
        if (record instanceof CommonRecord.TenantSet) {
            return TENANTS;
        }
        if (record instanceof CommonRecord.ClaimSet set
                && set.claim() instanceof Claim.None none
                && none.awaitsRestart()) {
            return EARLY_RELEASES;
        }
        if (record instanceof CommonRecord.LoadPlanSet
                || (record instanceof CommonRecord.HistoryAppended moved
                        && moved.entry().reason() == Reason.LOAD_MOVED)) {
            return LOAD_PLANS;
        }
        if (record instanceof CommonRecord.PoolPartitionsSet set
                && set.partitions().readBeforeMillis() == PoolPartitions.UNTIL_NEXT_TARGET) {
            return POOLS_AWAY;
        }
        if (record instanceof CommonRecord.PoolsSet
                || record instanceof CommonRecord.PoolPartitionsSet
                || (record instanceof CommonRecord.HistoryAppended pooled
                        && pooled.entry().reason() == Reason.POOL_CHANGED)) {
            return POOLS;
        }
        if (record instanceof CommonRecord.RepairsSet
                || (record instanceof CommonRecord.ConstraintSet set
                        && set.constraint().kind() == Constraint.Kind.REPAIR)
                || (record instanceof CommonRecord.HistoryAppended step
                        && (step.entry().reason() == Reason.REPAIRING
                                || step.entry().reason() == Reason.REPAIR_ENDED))) {
            return REPAIRS;
        }
        if (record instanceof ConsumerGroupRecord.PartitionCountsSet) {
            return ADDED_PARTITIONS;
        }
        if (record instanceof ConsumerGroupRecord.SubscriptionsSet) {
            return START_OFFSETS;
        }
        if (record instanceof CommonRecord.HistoryAppended note
                && (note.entry().reason().isAboutData()
                        || note.entry().stored().kind() == HistoryDetail.Kind.OFFSETS_EXPIRED)) {
            return LOSS_HISTORY;
        }
        if (record instanceof CommonRecord.OfFreeze) {
            return FREEZES;
        }
        if (record instanceof CommonRecord.ConstraintSet set && set.constraint().kind() == Constraint.Kind.QUARANTINE) {
            return QUARANTINES;
        }
        if (record instanceof CommonRecord.OfConstraint) {
            return CONSTRAINTS;
        }
        if (record instanceof CommonRecord.SeekSet set) {
            return of(set.seek().request());
        }
        if (record instanceof ConsumerGroupRecord.ReconciledSet) {
            return UNSTORED_STEPS;
        }
        if (record instanceof CommonRecord.HistoryAppended appended) {
            if (appended.entry().stored().isTyped()) {
                return appended.entry().is(HistoryDetail.Kind.POLL_TIMEOUT_OVER) ? POLL_TIMEOUTS : TYPED_HISTORY;
            }
            if (REASONS_OF_CONSTRAINTS.contains(appended.entry().reason())) {
                return CONSTRAINTS;
            }
            return appended.entry().ending().equals(HistoryEntry.Ending.NOT_RECORDED) ? FIRST : REBALANCE_ENDINGS;
        }
        if (record instanceof ConsumerGroupRecord.MemberSet member && member.classic() != null) {
            return member.classic().role() == ClassicProfile.Role.UNKNOWN ? CLASSIC_MEMBERS : CLASSIC_LEADERS;
        }
        if (record instanceof ConsumerGroupRecord.MigrationSet) {
            return CLASSIC_MEMBERS;
        }
        if (record instanceof StreamsGroupRecord.SourcePatternsSet) {
            return SOURCE_PATTERNS;
        }
        if (record instanceof StreamsGroupRecord.CurrentSet current) {
            return current.heldSince().isEmpty() ? FIRST : TASK_EPOCHS;
        }
        if (record instanceof StreamsGroupRecord.FormerProcessSet set) {
            boolean hasVersions = set.members().stream().anyMatch(member -> member.topologyVersion() != 0);
            return hasVersions ? TOPOLOGY_VERSIONS : FORMER_PROCESSES;
        }
        if (record instanceof StreamsGroupRecord.FormerProcessForgotten) {
            return FORMER_PROCESSES;
        }
        if (record instanceof StreamsGroupRecord.ShutdownExemptionSet) {
            return SHUTDOWN_EXEMPTIONS;
        }
        if (record instanceof StreamsGroupRecord.TopologyVersionSet set
                && set.version().isDescribed()) {
            return DESCRIBED_VERSIONS;
        }
        if (record instanceof StreamsGroupRecord.TopologyVersionSet set
                && set.version()
                        .report()
                        .filter(report -> !report.facts().equals(TopicFacts.NONE))
                        .isPresent()) {
            return TOPIC_FACTS;
        }
        if (record instanceof StreamsGroupRecord.TopologyVersionSet
                || record instanceof StreamsGroupRecord.TopologyVersionForgotten) {
            return TOPOLOGY_VERSIONS;
        }
        boolean hasRacks = record instanceof CommonRecord.TopicBasisSet basis
                && basis.topics().values().stream()
                        .anyMatch(topic -> topic.racks().isKnown());
        boolean hasConfigs = record instanceof StreamsGroupRecord.GroupSet set
                && !set.assignmentConfigs().isEmpty();
        return hasRacks ? PARTITION_RACKS : hasConfigs ? ASSIGNMENT_CONFIGS : FIRST;
    }
}
