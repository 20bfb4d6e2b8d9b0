package io.muster.core.consumer;

import io.muster.core.collection.Partitions;
import io.muster.core.group.OffsetResets;
import io.muster.core.group.OwnOffsets;
import io.muster.core.message.Arrival;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOperation.ReadOffsets;
import io.muster.core.message.BrokerOperation.SetOffsets;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.ConsumerGroupRecord.SubscriptionsSet;
import io.muster.core.message.InternalCommand;
import io.muster.core.migration.Downgrade;
import io.muster.core.state.ClaimRules;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.OffsetCheck;
import io.muster.core.state.OffsetCheck.Failure;
import io.muster.core.state.OwnRequest;
import io.muster.core.value.Backoff;
import io.muster.core.value.TimerKey;
import io.muster.core.value.steering.Constraints;
import io.muster.core.value.steering.CountedTopics;
import io.muster.core.value.steering.OffsetMove;
import io.muster.core.value.steering.PartitionOffsets;
import io.muster.core.value.steering.PartitionScope;
import io.muster.core.value.steering.StartPolicy;
import io.muster.core.value.topic.TopicInfo;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Keeps a partition from getting an owner until it has a usable committed offset (ADR 35). Each rebalance begins a scan of the group's
 * offsets, for which only the partitions wait that nobody has been reading. Those that it finds are read again while commits are kept
 * out, and get their start. With the policy {@code added}, all this happens only while there are {@link AddedPartitions}, and only to them.
 */
record UsableOffsets(ClaimRules claims, GroupDraft draft) implements OwnOffsets.Listener {
    /** Without progress. Longer than the brokers need to elect a partition's next leader, and than a gateway searches by time. */
    private static final long TIMEOUT_MILLIS = 20_000;

    private static final Backoff BACKOFF = new Backoff(500, 500);
    private static final Backoff ADDED_BACKOFF = new Backoff(500, 4_000);

    /** The brokers store a commit in one batch, of at most 1 MB by default. */
    private static final int PARTITIONS_PER_COMMIT = 1_000;

    private static final TimerKey TIMEOUT = new TimerKey(TimerKey.Kind.OFFSET_CHECK_TIMEOUT, "");
    private static final TimerKey RETRY = new TimerKey(TimerKey.Kind.OFFSET_CHECK_RETRY, "");

    /** Tests, by topic id and number, whether a partition must wait. */
    static BiPredicate<UUID, Integer> waiting(GroupDraft draft) {
        if (!isWanted(draft)) {
            return (id, partition) -> false;
        }
        Map<UUID, String> names = NamedPartitions.topicNames(draft);
        BiPredicate<TopicInfo, Integer> concerned = concerned(draft);
        return (id, partition) -> {
            TopicInfo topic = draft.group().topicBasis().get(names.getOrDefault(id, ""));
            return topic != null
                    && concerned.test(topic, partition)
                    && !draft.memory().offsetCheck().allows(topic, partition);
        };
    }

    private static boolean isWanted(GroupDraft draft) {
        StartPolicy policy = GroupConfigs.startPolicy(draft.group(), draft.context());
        return policy.coversAll() || (policy == StartPolicy.ADDED && AddedPartitions.exist(draft));
    }

    /** Tests whether the group's policy gives a partition an offset. */
    private static BiPredicate<TopicInfo, Integer> concerned(GroupDraft draft) {
        CountedTopics counts = AddedPartitions.counts(draft);
        return AddedPartitions.areWatched(draft)
                ? (topic, number) -> counts.isAdded(topic.name(), number)
                : (topic, number) -> true;
    }

    /** Takes the next step if one is due. Costs O(1) at rest. */
    void advance(List<Arrival> arrivals) {
        if (!group().subscriptions().isNone()
                && !GroupConfigs.startPolicy(draft.group(), draft.context()).coversAll()) {
            draft.emit(SubscriptionsSet.NONE);
        }
        if (AddedPartitions.counts(draft).isKept() && !isOnlyForAdded()) {
            turnOff();
        }
        AddedPartitions.follow(draft, arrivals);
        if (group().isEmpty() || Downgrade.isUnderWay(draft) || !isWanted(draft)) {
            turnOff();
            return;
        }
        if (state().isOff()) {
            begin();
        } else if (changesWithoutEpoch()) {
            remember(state().at(0));
        }
        if (!state().isWorking() && isScanDue()) {
            remember(state().working(true));
            armTimeout();
        }
        if (state().isWorking() && offsets().isReady()) {
            proceed();
        }
    }

    private void turnOff() {
        if (!state().isOff()) {
            offsets().abandon();
            remember(state().failure().map(OffsetCheck.NONE::with).orElse(OffsetCheck.NONE));
        }
    }

    void onTimer(TimerKey timer) {
        if (draft.supersedes(timer) || !state().isWorking()) {
            return;
        }
        if (timer.equals(RETRY)) {
            offsets().endBackoff();
        } else if (!isOnlyForAdded()) {
            giveUp();
        }
    }

    /** What members hold needs no scan to change hands, as under a new leader. A group that runs already has subscribed before. */
    private void begin() {
        Partitions<String> unowned = partitions((topic, number) -> !isHeld(topic, number));
        boolean isFirst = group().subscriptions().isNone();
        if (isFirst && !isOnlyForAdded()) {
            StartingPoints.begin(draft);
            if (!draft.before().typed().isEmpty()
                    || unowned.size() < draft.group().partitionCount()) {
                StartingPoints.store(draft);
            }
        }
        boolean isAtRest = !isFirst && !draft.before().typed().isEmpty() && group().isReconciled();
        remember(state().covering(draft.group().topicBasis(), unowned).at(isAtRest ? group().groupEpoch() : 0));
    }

    /** A static member has left, a pattern has matched nothing, or a pause may have ended. */
    @SuppressWarnings("ReferenceEquality") // Comparing the matches would cost O(topics) in every decision.
    private boolean changesWithoutEpoch() {
        ConsumerGroup before = ConsumerGroup.of(draft.before());
        return (before.isReconciled() && !group().isReconciled())
                || before.members().patterns() != group().members().patterns()
                || (!state().unchecked().isEmpty()
                        && draft.before().constraints().byId()
                                != draft.group().constraints().byId());
    }

    private boolean isScanDue() {
        return state().epoch() != group().groupEpoch();
    }

    /** A busy group's scans must not keep the repairs from their turn, nor a repair that keeps failing the scans. */
    private void proceed() {
        if (!state().unusable().isEmpty() && (!isScanDue() || !offsets().hasFailed())) {
            Iterator<Integer> places = IntStream.iterate(0, place -> place + 1).iterator();
            Partitions<String> some =
                    state().unusable().filter((topic, number) -> places.next() < PARTITIONS_PER_COMMIT);
            offsets()
                    .lockAndRead(some, !some.filter(this::isHeld).isEmpty(), () -> read(some, startMillis(some), true));
        } else if (!isScanDue() || draft.group().topicBasis().isEmpty()) {
            end();
        } else {
            // What the scan covers counts only once it has been answered.
            Partitions<String> all = wholeTopics();
            Partitions<String> unchecked = partitions((topic, number) -> !state().covers(topic, number));
            remember(state().covering(draft.group().topicBasis(), unchecked).at(group().groupEpoch()));
            offsets().look(read(all, PartitionOffsets.NONE, false));
        }
    }

    private long startMillis(Partitions<String> some) {
        boolean needsTime = some.byKey().keySet().stream().anyMatch(state().newTopics()::contains);
        return needsTime ? group().subscriptions().sinceMillis() : PartitionOffsets.NONE;
    }

    /** @param stable false for a scan */
    private ReadOffsets read(Partitions<String> partitions, long timeMillis, boolean stable) {
        String id = "start-" + draft.clock().nowMillis();
        return new ReadOffsets(id, PartitionScope.of(partitions), timeMillis, stable, PartitionOffsets.NONE, 0, true);
    }

    void onReport(InternalCommand.BrokersAnswered report) {
        offsets().onReport(report, this);
    }

    @Override
    public void onRead(ReadOffsets asked, BrokerOutcome.OffsetsRead read) {
        List<PartitionOffsets> found = read.partitions().stream()
                .filter(each -> isOnlyForAdded() ? each.committed() == PartitionOffsets.NONE : !each.isInRange())
                .toList();
        if (isScanning()) {
            onScanned(isOnlyForAdded() ? AddedPartitions.counts(draft).unstartedAmong(found) : found);
        } else {
            repair(asked.scope().partitions(), found);
        }
    }

    @Override
    public void onCommitted(SetOffsets commit) {
        List<OffsetMove> replaced = commit.moves().stream()
                .filter(move -> move.from() != PartitionOffsets.NONE)
                .toList();
        OffsetResets.note(draft, GroupConfigs.CONSUMER_START_OFFSET, replaced, 0);
        onAnswered(commit);
    }

    @Override
    public void onRefused(BrokerOperation operation, String reason) {
        if (!(operation instanceof SetOffsets commit)) {
            throw new IllegalStateException(operation + " cannot be refused: " + reason);
        }
        fail(partitionsOf(commit), reason);
        onAnswered(commit);
    }

    @Override
    public void onUnavailable(String reason) {
        if (isScanning()) {
            remember(state().at(0));
        }
        backOff(reason);
    }

    private boolean isScanning() {
        return request().admitted().isEmpty();
    }

    /**
     * A consumer that was reading copes with a truncated log by itself, and a log that cannot be read now holds no hand-over up. A
     * paused partition is scanned again when it is resumed.
     */
    private void onScanned(List<PartitionOffsets> found) {
        OffsetCheck before = state();
        List<PartitionOffsets> unusable = found.stream()
                .filter(each -> each.lacksUsableCommit()
                        || before.unchecked().contains(each.topic(), each.partition())
                        || before.unusable().contains(each.topic(), each.partition()))
                .toList();
        Set<String> newTopics = new HashSet<>(before.newTopics());
        newTopics.addAll(StartingPoints.newTopics(draft, unusable));
        remember(before.withUnusable(named(unusable), newTopics).covering(before.checked(), paused()));
        if (unusable.isEmpty()) {
            armTimeout();
        }
    }

    private void repair(Partitions<String> asked, List<PartitionOffsets> unusable) {
        release(asked.minus(named(unusable)));
        List<PartitionOffsets> readable = unusable.stream()
                .filter(each -> each.end() != PartitionOffsets.NONE)
                .toList();
        if (!readable.isEmpty()) {
            Partitions<String> truncated = named(readable.stream()
                    .filter(each -> StartingPoints.isTruncated(draft, each))
                    .toList());
            List<OffsetMove> moves = StartingPoints.moves(draft, readable);
            offsets().commit(asked, identity -> new SetOffsets(identity, moves, false, truncated));
        } else if (!unusable.isEmpty()) {
            backOff("their logs cannot be read, or an open transaction has their offsets");
        }
    }

    private void onAnswered(SetOffsets commit) {
        release(partitionsOf(commit));
        armTimeout();
    }

    /** An added partition waits for as long as the brokers fail. It has no second chance, and a consumer could hardly read it meanwhile. */
    private void armTimeout() {
        if (!isOnlyForAdded()) {
            draft.arm(TIMEOUT, TIMEOUT_MILLIS, 0);
        }
    }

    private void backOff(String reason) {
        offsets().backOff(reason, RETRY, isOnlyForAdded() ? ADDED_BACKOFF : BACKOFF);
    }

    private void giveUp() {
        Partitions<String> waiting =
                partitions((topic, number) -> !state().allows(topic, number)).minus(paused());
        if (!waiting.isEmpty()) {
            fail(waiting, offsets().hasFailed() ? request().error() : "the brokers did not answer in time");
        }
        remember(state().covering(draft.group().topicBasis(), paused()));
        end();
    }

    private void end() {
        if (isOnlyForAdded()) {
            AddedPartitions.raiseCounts(draft);
        } else {
            StartingPoints.store(draft);
            draft.cancel(TIMEOUT);
        }
        offsets().abandon();
        remember(state().withUnusable(Partitions.none(), Set.of())
                .at(group().groupEpoch())
                .working(false));
    }

    private void release(Partitions<String> partitions) {
        remember(state().withUnusable(state().unusable().minus(partitions), state().newTopics()));
    }

    private void fail(Partitions<String> partitions, String reason) {
        List<String> names = new ArrayList<>();
        partitions.forEach((topic, number) -> names.add(topic + "-" + number));
        remember(state().with(new Failure(draft.clock().wallMillis(), HistoryMessages.abbreviated(names), reason)));
    }

    /** Those that are scanned again when they are resumed. An added partition gets its offset once, paused or not. */
    private Partitions<String> paused() {
        Constraints constraints = draft.group().constraints();
        BiPredicate<String, Integer> isPaused = constraints.paused();
        return constraints.isEmpty() || isOnlyForAdded()
                ? Partitions.none()
                : partitions((topic, number) -> isPaused.test(topic.name(), number));
    }

    private boolean isHeld(String name, int number) {
        TopicInfo topic = draft.group().topicBasis().get(name);
        return topic != null && isHeld(topic, number);
    }

    private boolean isHeld(TopicInfo topic, int number) {
        return group().members().holder(topic.id(), number).isPresent();
    }

    /** All partitions of the topics that have one which the policy concerns. */
    private Partitions<String> wholeTopics() {
        BiPredicate<TopicInfo, Integer> concerned = concerned(draft);
        return ofBasis((topic, number) -> concerned.test(topic, topic.partitions() - 1));
    }

    /** The partitions that the policy concerns, and that pass the test. */
    private Partitions<String> partitions(BiPredicate<TopicInfo, Integer> test) {
        return ofBasis(concerned(draft).and(test));
    }

    private Partitions<String> ofBasis(BiPredicate<TopicInfo, Integer> test) {
        Map<String, List<Integer>> found = new TreeMap<>();
        for (TopicInfo topic : draft.group().topicBasis().values()) {
            found.put(
                    topic.name(),
                    IntStream.range(0, topic.partitions())
                            .boxed()
                            .filter(number -> test.test(topic, number))
                            .toList());
        }
        return Partitions.copyOf(found);
    }

    private static Partitions<String> partitionsOf(SetOffsets commit) {
        return named(commit.moves(), OffsetMove::topic, OffsetMove::partition);
    }

    private static Partitions<String> named(List<PartitionOffsets> all) {
        return named(all, PartitionOffsets::topic, PartitionOffsets::partition);
    }

    private static <T> Partitions<String> named(List<T> all, Function<T, String> topic, Function<T, Integer> number) {
        return Partitions.copyOf(
                all.stream().collect(Collectors.groupingBy(topic, Collectors.mapping(number, Collectors.toList()))));
    }

    private boolean isOnlyForAdded() {
        return AddedPartitions.areWatched(draft);
    }

    private ConsumerGroup group() {
        return ConsumerGroup.of(draft);
    }

    private OffsetCheck state() {
        return draft.memory().offsetCheck();
    }

    private OwnOffsets offsets() {
        return new OwnOffsets(claims, draft, OwnRequest.Purpose.START_OFFSETS);
    }

    private OwnRequest request() {
        return draft.memory().ownRequest(OwnRequest.Purpose.START_OFFSETS);
    }

    private void remember(OffsetCheck next) {
        draft.remember(draft.memory().withOffsetCheck(next));
    }
}
