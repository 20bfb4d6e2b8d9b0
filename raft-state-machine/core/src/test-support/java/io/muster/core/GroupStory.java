package io.muster.core;

import io.muster.core.claim.ClaimStatus;
import io.muster.core.consumer.StoredConsumers;
import io.muster.core.message.Arrival;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.Command;
import io.muster.core.message.CommonRecord;
import io.muster.core.message.ConsumerGroupRecord;
import io.muster.core.message.Effect;
import io.muster.core.message.FeatureLevel;
import io.muster.core.message.GroupRecord;
import io.muster.core.message.InternalCommand;
import io.muster.core.message.InternalCommand.BrokersAnswered;
import io.muster.core.message.InternalCommand.Loaded;
import io.muster.core.message.InternalCommand.TimerFired;
import io.muster.core.message.MemberRequest;
import io.muster.core.message.ObservedGroup;
import io.muster.core.message.StreamsGroupRecord;
import io.muster.core.message.TargetComputation;
import io.muster.core.state.CachedDerivation;
import io.muster.core.state.ClaimListing;
import io.muster.core.state.Decision;
import io.muster.core.state.DecisionContext;
import io.muster.core.state.Group;
import io.muster.core.state.GroupMember;
import io.muster.core.state.KnownConnections;
import io.muster.core.state.LeaderMemory;
import io.muster.core.value.ChangedConfigs;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.TimerChange;
import io.muster.core.value.TimerKey;
import io.muster.core.value.assignment.AssignorException;
import io.muster.core.value.claim.ClaimIdentity;
import io.muster.core.value.claim.OffsetsDigest;
import io.muster.core.value.classic.ClassicGroup;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.history.HistoryEntry;
import io.muster.core.value.member.ShardTime;
import io.muster.core.value.topic.PartitionRacks;
import io.muster.core.value.topic.TopicCatalogue;
import io.muster.core.value.topic.TopicCatalogue.Absent;
import io.muster.core.value.topic.TopicCatalogue.Present;
import io.muster.core.value.topic.TopicInfo;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A group as one leader decides on it. Keeps what a mailbox keeps (arrivals that wait), fires the timers that decisions arm in
 * virtual time, and reports to the claim unless upstream is away.
 */
public final class GroupStory {
    /** What one decision did. */
    public record Scene(List<Arrival> arrivals, Decision decision) {}

    private record Armed(long atMillis, int epoch) {}

    private record Opened(long atMillis, ShardTime knownTime) {}

    public static final String GROUP = "g";

    private final GroupEngine engine;
    private final ReusableReplies reusable;
    private final Map<TimerKey, Armed> timers = new HashMap<>();
    private final List<Arrival> waiting = new ArrayList<>();
    private final Deque<BrokerOperation> asked = new ArrayDeque<>();
    private final TreeMap<String, TopicCatalogue.Knowledge> topics = new TreeMap<>();
    private final Deque<TargetComputation> computations = new ArrayDeque<>();
    private final StoryAssignor customAssignor = new StoryAssignor();
    private final TreeMap<Long, HistoryEntry> history = new TreeMap<>();
    private CoordinatorConfig config = CoordinatorConfig.defaults("blue");
    private Map<String, TopicCatalogue.Knowledge> catalogued = Map.of();
    private TopicCatalogue catalogue = TopicCatalogue.EMPTY;
    private Group group = Group.absent(GROUP);
    /** What the records alone make of it. */
    private Group stored = group;

    private LeaderMemory memory = LeaderMemory.UNKNOWN;
    private long nowMillis = 1_000_000;
    /** How far the leader's wall clock is ahead of its monotonic one; leaders differ in this. */
    private long wallAheadMillis = 1_000_000_000;

    private long topicsCreatedAtMillis = LeaderMemory.NEVER;
    private final Map<String, Opened> connections = new HashMap<>();
    private ShardTime time = new ShardTime(0, 1, 0);
    private ShardTime announced = time;
    private int featureLevel = FeatureLevel.SUPPORTED;
    private int identities;
    private Upstream upstream = Upstream.THERE;
    private boolean open = true;
    private Optional<ClassicGroup> occupants = Optional.empty();
    private boolean hasClassicStreams;
    private int claimGeneration = 1;
    private OffsetsDigest offsets = OffsetsDigest.EMPTY;
    private final StoryOffsets committed = new StoryOffsets();

    /** What the upstream cluster does with what is asked of it. */
    private enum Upstream {
        THERE,
        AWAY,
        /** It lists our member, and does not answer its join yet. */
        LOCKING
    }

    public GroupStory() {
        this.engine = GroupEngine.create();
        this.reusable = new ReusableReplies(engine);
    }

    public Group group() {
        return group;
    }

    public LeaderMemory memory() {
        return memory;
    }

    public void topic(String name, int partitions) {
        topic(name, partitions, PartitionRacks.UNKNOWN);
    }

    public void topic(String name, int partitions, PartitionRacks racks) {
        topics.put(name, new Present(new TopicInfo(name, idOf(name), partitions, racks)));
    }

    /** The topic gets the id that {@link #idOf} has for its name with an apostrophe. */
    public void recreate(String name) {
        int partitions = ((Present) topics.get(name)).topic().partitions();
        topics.put(name, new Present(new TopicInfo(name, idOf(name + "'"), partitions)));
    }

    public static UUID idOf(String topic) {
        return UUID.nameUUIDFromBytes(topic.getBytes(StandardCharsets.UTF_8));
    }

    public void absent(String name) {
        topics.put(name, new Absent());
    }

    public void forgetTopic(String name) {
        topics.remove(name);
    }

    public void upstreamAway(boolean away) {
        upstream = away ? Upstream.AWAY : Upstream.THERE;
    }

    /** {@code away}, {@code back}, {@code locks} (lists our member and leaves its join unanswered) or {@code drops} (what was asked); {@code opens} when it has no member of ours any more, and others commit;
     * {@code vacant} when the look of an unanswered join finds nobody. While it is away, {@code answers} answers one operation, and {@code lists-us},
     * {@code has-others}, {@code cannot-convert}, {@code forgets-us}, {@code loses-its-answer} and {@code refuses} give it another outcome. A classic Streams application has the group
     * between {@code has-classic-streams} and {@code loses-classic-streams}. No partition 3 can be read between {@code loses-leader-of-3} and {@code elects-a-leader}. */
    public List<Scene> upstream(String what) {
        switch (what) {
            case "away", "back" -> upstreamAway(what.equals("away"));
            case "opens" -> {
                open = true;
                offsets = new OffsetsDigest(offsets.value() + 1);
            }
            case "vacant" -> {
                return report(asked.getFirst(), new BrokerOutcome.Vacant(offsets));
            }
            case "answers" -> {
                BrokerOperation operation = asked.removeFirst();
                return report(operation, outcome(operation));
            }
            case "lists-us" -> {
                occupants = Optional.empty();
                return report(asked.getFirst(), new BrokerOutcome.Locked());
            }
            case "has-others" -> {
                return report(
                        asked.removeFirst(),
                        new BrokerOutcome.OwnedElsewhere(BrokerOutcome.Occupants.CLASSIC_CONSUMERS, "others"));
            }
            case "cannot-convert" -> {
                return report(
                        asked.removeFirst(),
                        new BrokerOutcome.OwnedElsewhere(
                                BrokerOutcome.Occupants.UNCONVERTIBLE_CONSUMERS, "of a reason."));
            }
            case "forgets-us" -> {
                open = true;
                return report(asked.removeFirst(), new BrokerOutcome.Lost("no member of ours", true));
            }
            case "loses-its-answer" -> {
                BrokerOperation operation = asked.removeFirst();
                var _ = outcome(operation);
                return report(operation, new BrokerOutcome.Unavailable("no answer"));
            }
            case "refuses" -> {
                return report(asked.removeFirst(), new BrokerOutcome.OffsetsRefused("The brokers refuse."));
            }
            case "has-classic-streams" -> hasClassicStreams = true;
            case "loses-classic-streams" -> hasClassicStreams = false;
            case "loses-leader-of-3" -> committed.leaderless = 3;
            case "elects-a-leader" -> committed.leaderless = -1;
            case "counts-a-generation" -> claimGeneration++;
            case "locks" -> upstream = Upstream.LOCKING;
            case "drops" -> {
                upstream = Upstream.AWAY;
                open = true;
                return report(asked.removeFirst(), new BrokerOutcome.Unavailable("dropped"));
            }
            default -> throw new IllegalArgumentException("upstream does not do this: " + what);
        }
        return deliverClaimOutcomes();
    }

    /** Classic consumers live in the group upstream until they are taken over. */
    public void occupy(ClassicGroup classic) {
        occupants = Optional.of(classic);
        claimGeneration = classic.generation() + 2;
    }

    /** Decides on the commands together with what waits, then on what upstream says; what waits is offered again. */
    public List<Scene> decide(List<? extends Command> commands) {
        List<Scene> scenes = new ArrayList<>();
        scenes.add(once(commands));
        scenes.addAll(deliverClaimOutcomes());
        return scenes;
    }

    /** Reports to the claim what was asked of upstream. */
    public List<Scene> deliverClaimOutcomes() {
        List<Scene> scenes = new ArrayList<>();
        if (upstream == Upstream.LOCKING && asked.peekFirst() instanceof BrokerOperation.Join join) {
            upstream = Upstream.AWAY;
            open = false;
            scenes.addAll(report(join, new BrokerOutcome.Locked()));
        }
        while (upstream == Upstream.THERE && !asked.isEmpty()) {
            BrokerOperation operation = asked.removeFirst();
            scenes.addAll(report(operation, outcome(operation)));
        }
        return scenes;
    }

    private List<Scene> report(BrokerOperation operation, BrokerOutcome outcome) {
        List<Scene> scenes = new ArrayList<>();
        scenes.add(once(List.of(new BrokersAnswered(GROUP, operation, outcome))));
        if (!waiting.isEmpty()) {
            scenes.add(once(List.of()));
        }
        return scenes;
    }

    /** Lets time pass, timer by timer. */
    public List<Scene> pass(long millis) {
        long until = nowMillis + millis;
        List<Scene> scenes = new ArrayList<>();
        Optional<Map.Entry<TimerKey, Armed>> due = nextDue(until);
        while (due.isPresent()) {
            TimerKey key = due.get().getKey();
            Armed armed = due.get().getValue();
            timers.remove(key);
            nowMillis = Math.max(nowMillis, armed.atMillis());
            scenes.addAll(decide(List.of(new TimerFired(GROUP, key, armed.epoch()))));
            due = nextDue(until);
        }
        nowMillis = until;
        return scenes;
    }

    public void featureLevel(int level) {
        if (level < FeatureLevel.FLOOR) {
            throw new IllegalArgumentException("no decision is made at level " + level);
        }
        featureLevel = level;
    }

    /** Takes from the members' records what early releases did not store: the roles of classic members, and the epochs of tasks. */
    public void storeAsEarlyReleasesDid() {
        for (GroupMember member : group.typed().members().all()) {
            if (member.profile() instanceof ConsumerGroupRecord.MemberSet set && set.classic() != null) {
                replace(new ConsumerGroupRecord.MemberSet(
                        set.details(),
                        set.subscribedTopicNames(),
                        set.subscribedTopicRegex(),
                        set.serverAssignor(),
                        set.classic().withRole(ClassicProfile.Role.UNKNOWN)));
            } else if (member.current() instanceof StreamsGroupRecord.CurrentSet current) {
                replace(current.withHeldSince(new TreeMap<>()));
            }
        }
    }

    private void replace(GroupRecord record) {
        group = engine.evolve(group, record);
        stored = engine.evolve(stored, record);
    }

    /** A gateway sees topics being created. */
    public void topicsAreCreated() {
        topicsCreatedAtMillis = nowMillis;
    }

    /** The leader's wall clock jumps, or a leader with another one follows; nothing else changes. */
    public void wallClockJumps(long millis) {
        wallAheadMillis += millis;
    }

    /** A new leader: what the log keeps stays, the rest is forgotten. */
    public List<Scene> newLeader() {
        group = stored;
        memory = LeaderMemory.UNKNOWN.withConnections(KnownConnections.completeSince(nowMillis));
        time = new ShardTime(0, time.term() + 1, 0);
        announced = time;
        timers.clear();
        waiting.clear();
        asked.clear();
        return decide(List.of(new Loaded(GROUP, 0)));
    }

    /** Lets the deadline of all waiting commands pass. */
    public List<Scene> expireWaits() {
        waiting.replaceAll(
                arrival -> new Arrival(arrival.command(), arrival.arrivedAtMillis(), arrival.freshId(), false));
        return decide(List.of());
    }

    private Scene once(List<? extends Command> commands) {
        List<Arrival> arrivals = new ArrayList<>(waiting);
        commands.forEach(command -> arrivals.add(new Arrival(command, nowMillis, "fresh", true)));
        if (!catalogued.equals(topics)) {
            catalogued = new TreeMap<>(topics);
            catalogue = TopicCatalogue.EMPTY.with(topics);
        }
        time = new ShardTime(0, time.term(), time.number() + 1);
        Decision decision = engine.decide(group, arrivals, context(memory));
        store(decision);
        decision.records().stream()
                .filter(CommonRecord.HistoryAppended.class::isInstance)
                .map(record -> ((CommonRecord.HistoryAppended) record).entry())
                .forEach(entry -> history.put(entry.sequence(), entry));
        checkDerivedValues(arrivals, decision);
        group = decision.after();
        memory = decision.memory();
        if (memory.connections().toAnnounce().hasReached(announced)) {
            announced = memory.connections().toAnnounce();
        }
        waiting.clear();
        decision.waiting().forEach(index -> waiting.add(arrivals.get(index)));
        decision.timers().stream()
                .filter(change -> !bringsClaimForward(decision, change))
                .forEach(this::change);
        decision.effects().forEach(this::start);
        reusable.check(group, context(memory), arrivals);
        return new Scene(arrivals, decision);
    }

    /** The fence that lists a group's partitions at the brokers would be part of every story. ListedPartitionsTest has it. */
    private static boolean bringsClaimForward(Decision decision, TimerChange change) {
        return change.key().kind() == TimerKey.Kind.CLAIM_HEARTBEAT
                && decision.memory().claim().listing().update() == ClaimListing.Update.DUE;
    }

    private DecisionContext context(LeaderMemory remembered) {
        return new DecisionContext(
                nowMillis,
                nowMillis + wallAheadMillis,
                topicsCreatedAtMillis,
                catalogue,
                config,
                remembered,
                featureLevel,
                time);
    }

    /** Opens a client's connection to a gateway that has received all announcements. */
    public void connect(String name) {
        connections.put(name, new Opened(nowMillis, announced));
    }

    /**
     * The connection as its gateway reports it; one that the story did not open is new.
     *
     * @param delayMillis how long the request has been on its way from the gateway
     */
    public MemberRequest.Connection connection(String name, long delayMillis) {
        Opened opened = connections.get(name);
        return opened == null
                ? MemberRequest.Connection.justOpened(name)
                : new MemberRequest.Connection(
                        name, nowMillis - delayMillis - opened.atMillis(), List.of(opened.knownTime()));
    }

    /** What the leader would hand to an operator's call. */
    public LeaderSnapshot snapshot() {
        Map<TimerKey, Long> due = new HashMap<>();
        timers.forEach((key, armed) -> due.put(key, armed.atMillis() + wallAheadMillis));
        return new LeaderSnapshot(
                new GroupSnapshot(engine, group, context(memory), List.copyOf(history.values())),
                ClaimStatus.of(group, memory),
                Map.of(),
                due,
                nowMillis + wallAheadMillis);
    }

    /** Decides on the command, and discards the outcome. */
    Decision preview(Command command) {
        return engine.decide(group, List.of(new Arrival(command, nowMillis, "", true)), context(memory));
    }

    private void checkDerivedValues(List<Arrival> arrivals, Decision decision) {
        Decision fresh = engine.decide(group, arrivals, context(memory.withDerived(CachedDerivation.Results.NONE)));
        if (!fresh.records().equals(decision.records()) || !fresh.replies().equals(decision.replies())) {
            throw new AssertionError("a derived value is stale: " + arrivals);
        }
    }

    private void start(Effect effect) {
        if (effect instanceof Effect.AskBrokers claim && !(claim.operation() instanceof BrokerOperation.Prioritize)) {
            asked.add(claim.operation());
        } else if (effect instanceof Effect.ComputeTarget compute) {
            computations.add(compute.computation());
        } else if (effect instanceof Effect.RunCustomAssignor run) {
            computations.add(run.computation());
        }
    }

    /** The leader has a custom assignor that behaves as {@link StoryAssignor#behave} says, or with {@code missing} has none. */
    public void customAssignor(String how) {
        if (how.equals("missing")) {
            config = ChangedConfigs.withAssignors(config, List.of(), List.of());
        } else {
            customAssignor.behave(how);
            config = customAssignor.addedTo(config);
        }
    }

    /** The node has restarted with other settings. */
    public void loadBalancing(CoordinatorConfig.LoadBalancing settings) {
        config = config.withLoadBalancing(settings);
    }

    public void adoptByDefault(boolean adopts) {
        config = ChangedConfigs.adoptingClassic(config, adopts);
    }

    /** Targets are computed in the background from now on, whatever their size. */
    public void computeInBackground() {
        config = config.withLargeTargetSize(0);
    }

    /** Computes the target that was asked for first, and reports it. */
    public List<Scene> compute() {
        return decide(List.of(outcomeOf(computations.removeFirst())));
    }

    private static InternalCommand.TargetComputed outcomeOf(TargetComputation computation) {
        try {
            return new InternalCommand.TargetComputed(GROUP, Optional.of(computation.compute()));
        } catch (AssignorException e) {
            return InternalCommand.TargetComputed.failed(GROUP, e.failure());
        }
    }

    private void store(Decision decision) {
        for (GroupRecord record : decision.records()) {
            stored = engine.evolve(stored, record);
        }
        if (stored.equals(decision.after())) {
            stored = decision.after();
        } else if (!StoredConsumers.lacksOnlyUnstoredSteps(stored, decision.after())) {
            throw new AssertionError("records do not give the draft: " + decision.records());
        }
    }

    private void change(TimerChange change) {
        if (change instanceof TimerChange.Arm arm) {
            timers.put(arm.key(), new Armed(nowMillis + arm.delayMillis(), arm.epoch()));
        } else if (change instanceof TimerChange.ArmUnlessArmed arm) {
            timers.putIfAbsent(arm.key(), new Armed(nowMillis + arm.delayMillis(), arm.epoch()));
        } else {
            timers.remove(change.key());
        }
    }

    private Optional<Map.Entry<TimerKey, Armed>> nextDue(long until) {
        return timers.entrySet().stream()
                .filter(entry -> entry.getValue().atMillis() <= until)
                .map(entry -> Map.entry(entry.getKey(), entry.getValue()))
                .min(Comparator.<Map.Entry<TimerKey, Armed>>comparingLong(
                                entry -> entry.getValue().atMillis())
                        .thenComparing(entry -> entry.getKey().toString()));
    }

    private BrokerOutcome outcome(BrokerOperation operation) {
        if (operation instanceof BrokerOperation.Heartbeat) {
            return new BrokerOutcome.HeartbeatOk();
        } else if (operation instanceof BrokerOperation.ReadOffsets read) {
            return committed.read(read);
        } else if (operation instanceof BrokerOperation.SetOffsets set) {
            return committed.set(set);
        } else if (operation instanceof BrokerOperation.CheckExistence) {
            return new BrokerOutcome.Absent();
        } else if (operation instanceof BrokerOperation.AskGateways) {
            return new BrokerOutcome.Observed(ObservedGroup.NOTHING);
        } else if (operation instanceof BrokerOperation.ReadMembers) {
            return new BrokerOutcome.Convertible(occupants.orElse(new ClassicGroup(1, false, List.of())));
        } else if (operation instanceof BrokerOperation.TakeOver takeOver) {
            occupants = Optional.empty();
            return outcome(new BrokerOperation.Join(takeOver.sessionTimeoutMillis()));
        } else if (hasClassicStreams) {
            return new BrokerOutcome.OwnedElsewhere(
                    BrokerOutcome.Occupants.CLASSIC_STREAMS,
                    "the brokers list 1 instance with the classic protocol: old at /10.0.0.2");
        } else if (occupants.isPresent()) {
            return new BrokerOutcome.OwnedElsewhere(BrokerOutcome.Occupants.CLASSIC_CONSUMERS, "others");
        }
        boolean inPlace = !open;
        open = operation instanceof BrokerOperation.Leave;
        ClaimIdentity identity = new ClaimIdentity("claim-" + ++identities, claimGeneration);
        if (operation instanceof BrokerOperation.Join join) {
            return new BrokerOutcome.Joined(identity, join.sessionTimeoutMillis(), inPlace, offsets);
        }
        return open ? new BrokerOutcome.Left() : new BrokerOutcome.Fenced(identity, inPlace);
    }
}
