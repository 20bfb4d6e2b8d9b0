package io.muster.core.state;

import static io.muster.core.state.GroupConfigDefinition.Shown.ALWAYS;
import static io.muster.core.state.GroupConfigDefinition.Shown.IF_SET;
import static io.muster.core.state.GroupConfigDefinition.Shown.IF_SET_ON_GROUP_OR_NODE;
import static io.muster.core.state.GroupConfigDefinition.ValueType.INT;
import static io.muster.core.state.GroupConfigDefinition.ValueType.LONG;

import io.muster.core.assignor.task.TaskAssignors;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.state.GroupConfigDefinition.Builder.Range;
import io.muster.core.state.GroupConfigDefinition.Shown;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupType;
import io.muster.core.value.classic.MigrationPolicy;
import io.muster.core.value.config.ConfigChoice;
import io.muster.core.value.steering.StartPolicy;
import io.muster.core.value.steering.StuckAction;
import io.muster.core.value.topology.TopologyPolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The group configs of Kafka (resource type GROUP) that Muster honours, one entry each, and their values for a group. */
public final class GroupConfigs {
    /** The entries below fill it while the class is initialized. */
    private static final Map<String, GroupConfigDefinition> TABLE = new HashMap<>();

    private static final CoordinatorConfig UNCONFIGURED = CoordinatorConfig.defaults("");

    /** Leaves a heartbeat interval of one second, after the time that a client needs to reconnect. */
    private static final int MIN_DISCONNECT_GRACE_MILLIS = 3_000;

    public static final String CONSUMER_SESSION_TIMEOUT = define("consumer.session.timeout.ms", ALWAYS)
            .number(
                    INT,
                    (node, type) -> node.of(type).sessionTimeoutMillis(),
                    1,
                    (node, type) -> Range.of(
                            node.of(type).minSessionTimeoutMillis(),
                            node.of(type).maxSessionTimeoutMillis()));
    public static final String STREAMS_SESSION_TIMEOUT =
            defineLike("streams.session.timeout.ms", CONSUMER_SESSION_TIMEOUT);

    public static final String CONSUMER_HEARTBEAT_INTERVAL = define("consumer.heartbeat.interval.ms", ALWAYS)
            .number(
                    INT,
                    (node, type) -> node.of(type).heartbeatIntervalMillis(),
                    1,
                    (node, type) -> Range.of(
                            node.of(type).minHeartbeatIntervalMillis(),
                            node.of(type).maxHeartbeatIntervalMillis()));
    public static final String STREAMS_HEARTBEAT_INTERVAL =
            defineLike("streams.heartbeat.interval.ms", CONSUMER_HEARTBEAT_INTERVAL);

    public static final String CONSUMER_ASSIGNMENT_INTERVAL = define("consumer.assignment.interval.ms", ALWAYS)
            .number(
                    INT,
                    (node, type) -> node.of(type).assignmentIntervalMillis(),
                    0,
                    (node, type) -> Range.of(0, 15_000));
    public static final String STREAMS_ASSIGNMENT_INTERVAL =
            defineLike("streams.assignment.interval.ms", CONSUMER_ASSIGNMENT_INTERVAL);

    public static final String CONSUMER_ASSIGNOR_OFFLOAD =
            define("consumer.assignor.offload.enable", IF_SET).flag((node, type) -> true);
    public static final String STREAMS_ASSIGNOR_OFFLOAD =
            defineLike("streams.assignor.offload.enable", CONSUMER_ASSIGNOR_OFFLOAD);

    /** Muster's own: Kafka waits for the end of the session. 0 turns it off. */
    public static final String CONSUMER_DISCONNECT_GRACE = define("consumer.disconnect.grace.ms", IF_SET)
            .number(
                    INT,
                    (node, type) -> 0,
                    0,
                    (node, type) -> Range.of(
                                    MIN_DISCONNECT_GRACE_MILLIS, node.of(type).maxSessionTimeoutMillis())
                            .orOff());

    public static final String STREAMS_DISCONNECT_GRACE =
            defineLike("streams.disconnect.grace.ms", CONSUMER_DISCONNECT_GRACE);

    /** Muster's own: how long records may wait without a commit in a healthy group. 0 leaves that to the node. */
    public static final String CONSUMER_STUCK_AFTER =
            define("consumer.stuck.after.ms", IF_SET).number(INT, (node, type) -> 0, 0);

    public static final String STREAMS_STUCK_AFTER = defineLike("streams.stuck.after.ms", CONSUMER_STUCK_AFTER);

    /** Muster's own: whether a stalled partition is taken from its member (ADR 37). */
    public static final String CONSUMER_STUCK_ACTION =
            define("consumer.stuck.action", IF_SET).choice(StuckAction.values(), (node, type) -> StuckAction.REPORT);

    /** Muster's own: whether the open transaction of a removed member is aborted. */
    public static final String CONSUMER_FENCE_PRODUCERS =
            define("consumer.fence.producers.enable", IF_SET).flag((node, type) -> false);

    public static final String STREAMS_FENCE_PRODUCERS =
            defineLike("streams.fence.producers.enable", CONSUMER_FENCE_PRODUCERS);

    /** Muster's own: whether members may be told a shorter heartbeat interval than the configured one (ADR 28). */
    public static final String CONSUMER_SHORT_HEARTBEATS =
            define("consumer.short.heartbeats.enable", IF_SET).flag((node, type) -> true);

    public static final String STREAMS_SHORT_HEARTBEATS =
            defineLike("streams.short.heartbeats.enable", CONSUMER_SHORT_HEARTBEATS);

    /** Muster's own: whether partitions are assigned by their load (ADR 31). */
    public static final String CONSUMER_LOAD_BALANCING = define(
                    "consumer.load.balancing.enable", IF_SET_ON_GROUP_OR_NODE)
            .flag((node, type) -> type == GroupType.CONSUMER
                    ? node.loadBalancing().consumer()
                    : node.loadBalancing().streams());

    public static final String STREAMS_LOAD_BALANCING =
            defineLike("streams.load.balancing.enable", CONSUMER_LOAD_BALANCING);

    /** Muster's own: how busy the members that a group needs may be. */
    public static final String CONSUMER_LOAD_TARGET = define("consumer.load.target.percent", IF_SET)
            .number(INT, (node, type) -> 80, 10, (node, type) -> Range.of(10, 100));

    public static final String STREAMS_LOAD_TARGET = defineLike("streams.load.target.percent", CONSUMER_LOAD_TARGET);

    /** Muster's own: whether the members needed may be fewer than the group has, although no known capacity supports that. */
    public static final String CONSUMER_LOAD_TRIALS =
            define("consumer.load.trials.enable", IF_SET).flag((node, type) -> false);

    public static final String STREAMS_LOAD_TRIALS = defineLike("streams.load.trials.enable", CONSUMER_LOAD_TRIALS);

    /** Muster's own: Kafka has the policy as a broker config only. */
    public static final String CONSUMER_MIGRATION_POLICY = define("consumer.migration.policy", IF_SET)
            .choice(
                    MigrationPolicy.values(),
                    (node, type) -> node.onlyConsumer().migrationPolicy());

    /** Muster's own: whether it coordinates the group even if all members use the classic protocol (ADR 34). */
    public static final String CONSUMER_ADOPT_CLASSIC = define("consumer.adopt.classic.enable", IF_SET_ON_GROUP_OR_NODE)
            .flag((node, type) -> node.onlyConsumer().adoptsClassic());

    /** Muster's own: to which partitions it gives a usable committed offset, and where a new subscription starts (ADR 35). */
    public static final String CONSUMER_START_OFFSET = define("consumer.start.offset", IF_SET_ON_GROUP_OR_NODE)
            .choice(StartPolicy.values(), (node, type) -> node.onlyConsumer().startPolicy());

    public static final String STREAMS_INITIAL_REBALANCE_DELAY = define("streams.initial.rebalance.delay.ms", ALWAYS)
            .number(INT, (node, type) -> node.onlyStreams().initialRebalanceDelayMillis(), 0);

    public static final String STREAMS_NUM_STANDBY_REPLICAS = define("streams.num.standby.replicas", ALWAYS)
            .number(
                    INT,
                    (node, type) -> node.onlyStreams().numStandbyReplicas(),
                    0,
                    (node, type) -> Range.atMost(node.onlyStreams().maxStandbyReplicas()));

    public static final String STREAMS_NUM_WARMUP_REPLICAS = define("streams.num.warmup.replicas", IF_SET)
            .number(INT, (node, type) -> 2, 0, (node, type) -> Range.atMost(20));

    /** The lower bound is Kafka's, unless the node's default is below it. */
    public static final String STREAMS_TASK_OFFSET_INTERVAL = define("streams.task.offset.interval.ms", IF_SET)
            .number(
                    INT,
                    (node, type) -> node.onlyStreams().taskOffsetIntervalMillis(),
                    1,
                    (node, type) ->
                            Range.atLeast(Math.min(15_000, node.onlyStreams().taskOffsetIntervalMillis())));

    public static final String STREAMS_ACCEPTABLE_RECOVERY_LAG = define("streams.acceptable.recovery.lag", IF_SET)
            .number(LONG, (node, type) -> node.onlyStreams().acceptableRecoveryLag(), 0);

    public static final String STREAMS_ASSIGNOR_NAME = define("streams.assignor.name", ALWAYS)
            .taskAssignor((node, type) -> TaskAssignors.of(node).standard().name());

    public static final String STREAMS_RACK_AWARE_TAGS =
            define("streams.rack.aware.assignment.tags", ALWAYS).tagKeys((node, type) -> "");

    /** Muster's own: Kafka refuses every changed topology. */
    public static final String STREAMS_TOPOLOGY_UPDATE_POLICY = define("streams.topology.update.policy", IF_SET)
            .choice(TopologyPolicy.values(), (node, type) -> node.onlyStreams().topologyPolicy());

    private GroupConfigs() {}

    private static GroupConfigDefinition.Builder define(String name, Shown shown) {
        return new GroupConfigDefinition.Builder(TABLE, name, shown);
    }

    /** Defines the same config for the other group type. */
    private static String defineLike(String name, String otherName) {
        GroupConfigDefinition other = get(otherName);
        return define(name, other.shown()).add(other.type(), other.byDefault(), other.check());
    }

    public static Optional<GroupConfigDefinition> find(String name) {
        return Optional.ofNullable(TABLE.get(name));
    }

    /** The entry of a name that is known to be among {@link #all}. */
    public static GroupConfigDefinition get(String name) {
        return Objects.requireNonNull(TABLE.get(name), name);
    }

    /** Whether this name, known or not, belongs to Muster rather than to the brokers. */
    public static boolean isKept(String name) {
        return name.startsWith("consumer.") || name.startsWith("streams.");
    }

    /** All names that Muster keeps itself. */
    public static SortedSet<String> all() {
        return new TreeSet<>(TABLE.keySet());
    }

    /** The configs to describe for a group that has set these. */
    public static SortedSet<String> described(Set<String> own, CoordinatorConfig config) {
        SortedSet<String> names = all();
        names.removeIf(name -> !own.contains(name) && !isShownUnset(name, config));
        return names;
    }

    private static boolean isShownUnset(String name, CoordinatorConfig config) {
        return switch (get(name).shown()) {
            case ALWAYS -> true;
            case IF_SET -> false;
            case IF_SET_ON_GROUP_OR_NODE -> !defaultText(name, config).equals(defaultText(name, UNCONFIGURED));
        };
    }

    /** Kafka's name for the broker config that supplies this config's default. */
    public static String brokerName(String name) {
        return name.equals(STREAMS_ASSIGNOR_NAME) ? "group.streams.assignors" : "group." + name;
    }

    /** The default value of a config, as DescribeConfigs shows it. */
    public static String defaultText(String name, CoordinatorConfig config) {
        return defaultOf(name, config).toString();
    }

    private static Object defaultOf(String name, CoordinatorConfig config) {
        GroupConfigDefinition definition = get(name);
        return definition.byDefault().on(config, definition.groupType());
    }

    private static String nameFor(GroupType type, String ofConsumers, String ofStreams) {
        return switch (type) {
            case CONSUMER -> ofConsumers;
            case STREAMS -> ofStreams;
        };
    }

    /** The name of a group type's session timeout. */
    public static String sessionTimeout(GroupType type) {
        return nameFor(type, CONSUMER_SESSION_TIMEOUT, STREAMS_SESSION_TIMEOUT);
    }

    /** The name of a group type's heartbeat interval. */
    public static String heartbeatInterval(GroupType type) {
        return nameFor(type, CONSUMER_HEARTBEAT_INTERVAL, STREAMS_HEARTBEAT_INTERVAL);
    }

    /** The name of a group type's grace time after a closed connection. */
    public static String disconnectGrace(GroupType type) {
        return nameFor(type, CONSUMER_DISCONNECT_GRACE, STREAMS_DISCONNECT_GRACE);
    }

    /** The name of the config that says how long this group may wait. A group without a type uses that of consumer groups. */
    public static String stuckAfter(Group group) {
        return group.is(GroupType.STREAMS) ? STREAMS_STUCK_AFTER : CONSUMER_STUCK_AFTER;
    }

    /** Whether both the node and the group allow short heartbeat intervals. */
    public static boolean shortensHeartbeats(Group group, GroupType type, CoordinatorConfig config) {
        String name = nameFor(type, CONSUMER_SHORT_HEARTBEATS, STREAMS_SHORT_HEARTBEATS);
        return config.shortHeartbeats() && isOn(group, name);
    }

    /** Whether the sender may be told a short interval now. */
    public static boolean allowsShortInterval(Group group, MemberHeartbeat heartbeat, CoordinatorConfig config) {
        return heartbeat.delivery().minIntervalMillis() == MemberHeartbeat.Delivery.SHORTEST
                && shortensHeartbeats(group, heartbeat.groupType(), config);
    }

    /** Whether the group's large targets may be computed in the background. */
    public static boolean offloadsAssignor(Group group) {
        GroupType type = group.typed().type().orElseThrow();
        return isOn(group, nameFor(type, CONSUMER_ASSIGNOR_OFFLOAD, STREAMS_ASSIGNOR_OFFLOAD));
    }

    /** The name of the config that turns assignment by load on for this group. */
    public static String loadBalancing(Group group) {
        return loadBalancing(group.typed().type().orElse(GroupType.CONSUMER));
    }

    public static String loadBalancing(GroupType type) {
        return nameFor(type, CONSUMER_LOAD_BALANCING, STREAMS_LOAD_BALANCING);
    }

    /** Whether the group's own config, or else the node's default, turns assignment by load on. */
    public static boolean balancesLoad(Group group, DecisionContext context) {
        return Boolean.parseBoolean(text(group, loadBalancing(group), context.config()));
    }

    /** The share of its capacity that a member should use, from 0.1 to 1. */
    public static double loadTarget(Group group, CoordinatorConfig config) {
        return effective(group, group.is(GroupType.STREAMS) ? STREAMS_LOAD_TARGET : CONSUMER_LOAD_TARGET, config)
                / 100.0;
    }

    public static boolean triesSmallerSizes(Group group) {
        return isOn(group, group.is(GroupType.STREAMS) ? STREAMS_LOAD_TRIALS : CONSUMER_LOAD_TRIALS);
    }

    public static boolean repairsStalls(Group group) {
        return group.is(GroupType.CONSUMER)
                && ownChoice(group, CONSUMER_STUCK_ACTION, StuckAction.values()).orElse(null) == StuckAction.REASSIGN;
    }

    public static boolean fencesProducers(Group group) {
        return isOn(group, group.is(GroupType.STREAMS) ? STREAMS_FENCE_PRODUCERS : CONSUMER_FENCE_PRODUCERS);
    }

    /** The group's own value of a config that is an int, or the cluster's default. */
    public static int effective(Group group, String name, CoordinatorConfig config) {
        return Math.toIntExact(effectiveLong(group, name, config));
    }

    private static long effectiveLong(Group group, String name, CoordinatorConfig config) {
        String own = group.configs().get(name);
        return own == null ? ((Number) defaultOf(name, config)).longValue() : Long.parseLong(own);
    }

    /** How many records a copy may be behind and still count as caught up. */
    public static long acceptableRecoveryLag(Group group, CoordinatorConfig config) {
        return effectiveLong(group, STREAMS_ACCEPTABLE_RECOVERY_LAG, config);
    }

    /** The non-default configs that affect task assignment, except the number of standby replicas. Changing one requires a new target. */
    public static SortedMap<String, String> ofAssignment(Group group, CoordinatorConfig config) {
        TreeMap<String, String> values = new TreeMap<>(group.configs());
        values.keySet()
                .retainAll(
                        Set.of(STREAMS_RACK_AWARE_TAGS, STREAMS_NUM_WARMUP_REPLICAS, STREAMS_ACCEPTABLE_RECOVERY_LAG));
        values.entrySet().removeIf(value -> value.getValue().equals(defaultText(value.getKey(), config)));
        return values;
    }

    /** Only for flags whose default a node cannot change. */
    private static boolean isOn(Group group, String name) {
        return Boolean.parseBoolean(text(group, name, UNCONFIGURED));
    }

    private static String text(Group group, String name, CoordinatorConfig config) {
        return group.configs().getOrDefault(name, defaultText(name, config));
    }

    /** The group's own policy, or the cluster's. */
    public static MigrationPolicy migrationPolicy(Group group, CoordinatorConfig config) {
        return ownChoice(group, CONSUMER_MIGRATION_POLICY, MigrationPolicy.values())
                .orElse(config.onlyConsumer().migrationPolicy());
    }

    /** The group's own policy, or the cluster's. */
    public static TopologyPolicy topologyPolicy(Group group, CoordinatorConfig config) {
        return ownChoice(group, STREAMS_TOPOLOGY_UPDATE_POLICY, TopologyPolicy.values())
                .orElse(config.onlyStreams().topologyPolicy());
    }

    /** The group's own policy, or the cluster's; {@code CLIENT} unless it is a consumer group and the feature level allows its policy. */
    public static StartPolicy startPolicy(Group group, DecisionContext context) {
        if (!group.is(GroupType.CONSUMER)) {
            return StartPolicy.CLIENT;
        }
        StartPolicy policy = ownChoice(group, CONSUMER_START_OFFSET, StartPolicy.values())
                .orElse(context.config().onlyConsumer().startPolicy());
        return policy == StartPolicy.ADDED && context.featureLevel() < FeatureLevel.ADDED_PARTITIONS
                ? StartPolicy.CLIENT
                : policy;
    }

    private static <C extends ConfigChoice> Optional<C> ownChoice(Group group, String name, C[] choices) {
        return Optional.ofNullable(group.configs().get(name)).flatMap(value -> ConfigChoice.named(choices, value));
    }

    /** The tags by which standby copies are to be spread; empty if none are configured. */
    public static List<String> rackAwareTags(Group group) {
        return Stream.of(text(group, STREAMS_RACK_AWARE_TAGS, UNCONFIGURED).split(","))
                .map(String::trim)
                .filter(tag -> !tag.isEmpty())
                .toList();
    }
}
