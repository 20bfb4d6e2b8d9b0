package io.muster.core.consumer;

import io.muster.core.assignor.partition.PartitionAssignor;
import io.muster.core.collection.Partitions;
import io.muster.core.group.Eligibility;
import io.muster.core.group.LoadPlans;
import io.muster.core.load.Layout;
import io.muster.core.load.WeightedPlacement;
import io.muster.core.state.Group;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.history.HistoryEntry.Start;
import io.muster.core.value.load.LoadMove;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.UnitId;
import io.muster.core.value.topic.TopicInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A consumer group as assignment by load sees it. With {@code range}, topics of one size are co-partitioned and move together. */
final class ConsumerLayout implements Layout.Fit {
    private final Group group;
    private final PartitionAssignor assignor;
    private final Eligibility eligibility;
    private final String conflict;
    private final List<ConsumerMember> members;
    private final List<PartitionAssignor.Member> inputs;
    private final int[] memberSides;
    private final List<Bundle> units = new ArrayList<>();

    /** @param racks those of its replicas; empty if no member is in any of them */
    private record Bundle(List<TopicInfo> topics, int number, Set<String> racks, int side) {}

    ConsumerLayout(Group group, PartitionAssignor assignor, ConsumerSides sides) {
        SortedMap<String, PartitionAssignor.Member> eligible = sides.eligible();
        memberSides = eligible.keySet().stream().mapToInt(sides::sideOf).toArray();
        this.group = group;
        this.assignor = assignor;
        eligibility = sides.eligibility();
        conflict = conflict(group, assignor, eligible);
        members = eligible.keySet().stream()
                .map(ConsumerGroup.of(group).members()::get)
                .toList();
        inputs = List.copyOf(eligible.values());
        // Range does not look at racks.
        Set<String> racks = inputs.stream()
                .map(PartitionAssignor.Member::rackId)
                .filter(rack -> rack != null && !isRange(assignor))
                .collect(Collectors.toSet());
        for (List<TopicInfo> topics : bundles(group, isRange(assignor) && conflict.isEmpty())) {
            for (int number = 0; number < topics.get(0).partitions(); number++) {
                Set<String> replicas = topics.get(0).racks().racksOf(number);
                units.add(new Bundle(
                        topics,
                        number,
                        Collections.disjoint(racks, replicas) ? Set.of() : replicas,
                        sides.readerOf(topics.get(0).id(), number)));
            }
        }
    }

    /** Why the assignor's promises cannot be kept by weight; empty if they can. A member without topics takes no part. */
    static String conflict(
            Group group, PartitionAssignor assignor, SortedMap<String, PartitionAssignor.Member> eligible) {
        boolean differ = isRange(assignor)
                && eligible.values().stream()
                        .map(member -> member.subscription().topics().size())
                        .anyMatch(topics ->
                                topics > 0 && topics < group.topicBasis().size());
        return differ ? "the group uses range, and its members' subscriptions differ" : LoadPlans.conflict(assignor);
    }

    static boolean isRange(PartitionAssignor assignor) {
        return !assignor.isCustom() && assignor.name().equals("range");
    }

    static Collection<List<TopicInfo>> bundles(Group group, boolean isCoPartitioned) {
        return isCoPartitioned
                ? group.topicBasis().values().stream()
                        .collect(Collectors.groupingBy(TopicInfo::partitions, TreeMap::new, Collectors.toList()))
                        .values()
                : group.topicBasis().values().stream().map(List::of).toList();
    }

    /** For the planner. */
    Layout layout() {
        return layout(eligibility::takesMoves, conflict.isEmpty() ? LoadPlans.obstacle(group, assignor) : conflict);
    }

    private Layout layout(Predicate<ConsumerMember> takesNew, String obstacle) {
        Map<UUID, int[]> owners = new HashMap<>();
        for (TopicInfo topic : group.topicBasis().values()) {
            int[] nobody = new int[topic.partitions()];
            Arrays.fill(nobody, Layout.NOBODY);
            owners.put(topic.id(), nobody);
        }
        IntStream.range(0, inputs.size())
                .forEach(member -> inputs.get(member).before().forEach((id, number) -> {
                    int[] ofTopic = owners.get(id);
                    if (ofTopic != null && number < ofTopic.length) {
                        ofTopic[number] = member;
                    }
                }));
        return new Layout(
                members.stream()
                        .map(member ->
                                new Layout.Member(member.id(), member.origin().stableId(), takesNew.test(member)))
                        .toList(),
                units.stream().map(unit -> unit(unit, owners)).toList(),
                this,
                obstacle);
    }

    /** Partitions that have had different owners, as before a vote for {@code range}, are placed anew. */
    private Layout.Unit unit(Bundle bundle, Map<UUID, int[]> owners) {
        List<UnitId> partitions = new ArrayList<>();
        int owner = Layout.NOBODY;
        boolean isSplit = false;
        for (TopicInfo topic : bundle.topics()) {
            partitions.add(new UnitId(topic.name(), bundle.number()));
            int ofPartition = Objects.requireNonNull(owners.get(topic.id()))[bundle.number()];
            if (ofPartition != Layout.NOBODY) {
                isSplit |= owner != Layout.NOBODY && owner != ofPartition;
                owner = ofPartition;
            }
        }
        return owner == Layout.NOBODY || isSplit
                ? new Layout.Unit(partitions.get(0), partitions, Layout.NOBODY, false)
                : new Layout.Unit(partitions.get(0), partitions, owner, reads(members.get(owner), bundle));
    }

    private static boolean reads(ConsumerMember member, Bundle bundle) {
        return !member.hasLeftTemporarily()
                && bundle.topics().stream()
                        .allMatch(topic -> member.current().assigned().contains(topic.id(), bundle.number()));
    }

    /**
     * The target of every eligible member; there must be no {@link #conflict}. A static member that is away is left out of the planned
     * moves. It still gets its share of what has no owner, because its return brings no new target.
     */
    SortedMap<String, Partitions<UUID>> place(LoadPlan plan) {
        Set<String> away = members.stream()
                .filter(ConsumerMember::hasLeftTemporarily)
                .map(ConsumerMember::id)
                .collect(Collectors.toSet());
        List<LoadMove> moves = plan.moves().stream()
                .filter(move -> !away.contains(move.from()) && !away.contains(move.to()))
                .toList();
        WeightedPlacement placement =
                WeightedPlacement.of(layout(member -> true, ""), new LoadPlan(plan.weights(), moves));
        improve(placement, plan);
        int[] owners = placement.owners();
        List<Map<UUID, List<Integer>>> shares = new ArrayList<>();
        members.forEach(member -> shares.add(new HashMap<>()));
        for (int unit = 0; unit < owners.length; unit++) {
            if (owners[unit] != Layout.NOBODY) {
                for (TopicInfo topic : units.get(unit).topics()) {
                    shares.get(owners[unit])
                            .computeIfAbsent(topic.id(), _ -> new ArrayList<>())
                            .add(units.get(unit).number());
                }
            }
        }
        SortedMap<String, Partitions<UUID>> target = new TreeMap<>();
        for (int member = 0; member < members.size(); member++) {
            target.put(members.get(member).id(), Partitions.copyOf(shares.get(member)));
        }
        return target;
    }

    /** Makes only the moves that the causes of this rebalance call for, so as not to undo what the planner has arranged. */
    private void improve(WeightedPlacement placement, LoadPlan plan) {
        Set<Reason> causes = causes();
        if (causes.contains(Reason.SUBSCRIPTION_CHANGED)) {
            placement.shareLackedKeys(Layout.Fit.ANY);
        }
        if (causes.contains(Reason.DRAIN_ENDED)) {
            List<Boolean> wasDrained =
                    inputs.stream().map(this::hasNoCommonTopic).toList();
            placement.shareLackedKeys((unit, member) -> wasDrained.get(member));
        }
        if (causes.contains(Reason.THAWED)) {
            // No weights are stored during a freeze, so a topic that a deploy has added meanwhile has none.
            placement.shareLackedKeys((unit, member) -> !plan.weights()
                    .byKey()
                    .containsKey(units.get(unit).topics().get(0).name()));
        }
        if (causes.contains(Reason.TOPICS_CHANGED) || causes.contains(Reason.THAWED)) {
            placement.restorePreferences();
        }
    }

    /** The first and the last. New matches of a pattern that all members share are only new topics. */
    private Set<Reason> causes() {
        boolean areAlike = ConsumerGroup.of(group).members().unsharedTopics() == 0;
        return group.history().last().stream()
                .flatMap(last -> Stream.concat(
                        last.start().stream(),
                        Stream.of(new Start(last.sequence(), last.atMillis(), last.reason(), last.memberId()))))
                .map(cause -> areAlike
                                && cause.reason() == Reason.SUBSCRIPTION_CHANGED
                                && cause.memberId().isEmpty()
                        ? Reason.TOPICS_CHANGED
                        : cause.reason())
                .collect(Collectors.toSet());
    }

    /** A drained member keeps no topic that all members subscribe to. */
    private boolean hasNoCommonTopic(PartitionAssignor.Member member) {
        return member.before().byKey().keySet().stream()
                .noneMatch(topic -> inputs.stream()
                        .allMatch(other -> other.subscription().topics().contains(topic)));
    }

    @Override
    public boolean allows(int unit, int member) {
        UUID topic = units.get(unit).topics().get(0).id();
        return memberSides[member] == units.get(unit).side()
                && inputs.get(member).subscription().topics().contains(topic);
    }

    @Override
    public boolean hasPreference(int unit) {
        return !units.get(unit).racks().isEmpty();
    }

    @Override
    public boolean prefers(int unit, int member) {
        String rack = inputs.get(member).rackId();
        return rack != null && units.get(unit).racks().contains(rack);
    }
}
