package io.muster.core.consumer;

import io.muster.core.assignor.partition.PartitionAssignor;
import io.muster.core.assignor.partition.PartitionAssignors;
import io.muster.core.collection.Partitions;
import io.muster.core.group.Eligibility;
import io.muster.core.group.FrozenTarget;
import io.muster.core.group.LargeTargets;
import io.muster.core.group.LoadPlans;
import io.muster.core.group.PoolRules;
import io.muster.core.group.TargetAssignment;
import io.muster.core.load.Layout;
import io.muster.core.message.ConsumerGroupRecord.MemberSet;
import io.muster.core.message.TargetComputation;
import io.muster.core.pool.Units;
import io.muster.core.state.Group;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.topic.TopicInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Computes the target of a consumer group.
 *
 * @param plan empty unless it is assigned by load
 */
record ConsumerTargetComputation(Group group, PartitionAssignor assignor, LoadPlan plan) implements TargetComputation {
    /** With {@code uniform}, a partition counts once for each of the members' racks, up to this. So it does if subscriptions differ. */
    private static final long MAX_COST_BY_COUNT = 10;

    /** How many partitions a topic counts as if only some members subscribe to it. {@code uniform} connects it to each of them. */
    private static final long COST_OF_UNSHARED_TOPIC = 50;

    /** What a member subscribes to. Comparable, so that a hash map stays fast when a client chooses names that collide. */
    private record Request(List<String> names, String pattern) implements Comparable<Request> {
        @Override
        public int compareTo(Request other) {
            int order = pattern.compareTo(other.pattern);
            for (int place = 0; order == 0 && place < Math.min(names.size(), other.names.size()); place++) {
                order = names.get(place).compareTo(other.names.get(place));
            }
            return order == 0 ? Integer.compare(names.size(), other.names.size()) : order;
        }
    }

    @Override
    public TargetAssignment<Partitions<UUID>> compute() {
        return frozen().orElseGet(this::byAssignor);
    }

    private Optional<TargetAssignment<Partitions<UUID>>> frozen() {
        if (!group.freeze().isFrozen()) {
            return Optional.empty();
        }
        NamedPartitions names = NamedPartitions.of(group);
        ConsumerParking parking = new ConsumerParking(group);
        Eligibility eligibility = new Eligibility(group);
        List<FrozenTarget.Holder> holders = ConsumerGroup.of(group).members().all().stream()
                .map(member -> new FrozenTarget.Holder(
                        member.origin(),
                        names.named(parking.whole(member)),
                        topic -> eligibility.mayRead(member, topic)))
                .toList();
        Map<String, Integer> counts = new HashMap<>();
        group.topicBasis().forEach((name, topic) -> counts.put(name, topic.partitions()));
        return FrozenTarget.of(group.freeze(), holders, counts).map(kept -> {
            TreeMap<String, Partitions<UUID>> target = new TreeMap<>();
            kept.byMember().forEach((id, share) -> target.put(id, names.byId(share)));
            return new TargetAssignment<>(group.typed(), target, kept.filled(), ConsumerParking::new);
        });
    }

    /** The assignor's target, whether or not the group is frozen. */
    TargetAssignment<Partitions<UUID>> byAssignor() {
        ConsumerGroup consumers = ConsumerGroup.of(group);
        TreeMap<String, Partitions<UUID>> target = new TreeMap<>(assign(sides()));
        if (target.size() < consumers.members().size()) {
            consumers.members().all().forEach(member -> target.putIfAbsent(member.id(), Partitions.none()));
        }
        return new TargetAssignment<>(
                group.typed(), target, FrozenTarget.Filled.all(group.freeze()), ConsumerParking::new);
    }

    private SortedMap<String, Partitions<UUID>> assign(ConsumerSides sides) {
        boolean byLoad = !plan.isEmpty()
                && !sides.eligible().isEmpty()
                && ConsumerLayout.conflict(group, assignor, sides.eligible()).isEmpty();
        return byLoad ? new ConsumerLayout(group, assignor, sides).place(plan) : sides.assign(assignor);
    }

    Layout layout() {
        return new ConsumerLayout(group, assignor, sides()).layout();
    }

    String loadConflict() {
        return ConsumerLayout.conflict(group, assignor, sides().eligible());
    }

    PoolRules.Work poolWork() {
        List<Units> rows = ConsumerLayout.bundles(group, ConsumerLayout.isRange(assignor)).stream()
                .map(topics -> new Units(
                        topics.stream().map(TopicInfo::name).toList(),
                        0,
                        topics.get(0).partitions()))
                .toList();
        return new PoolRules.Work(rows, LoadPlans.conflict(assignor), new ConsumerParking(group));
    }

    private ConsumerSides sides() {
        Map<PartitionAssignor.Subscription, PartitionAssignor.Subscription> shared = new HashMap<>();
        Map<Request, PartitionAssignor.Subscription> byRequest = new HashMap<>();
        TreeMap<String, PartitionAssignor.Member> members = new TreeMap<>();
        ConsumerParking parking = new ConsumerParking(group);
        for (ConsumerMember member : ConsumerGroup.of(group).members().all()) {
            MemberSet profile = member.profile();
            PartitionAssignor.Subscription subscription = byRequest.computeIfAbsent(
                    new Request(profile.subscribedTopicNames(), profile.subscribedTopicRegex()),
                    request -> shared.computeIfAbsent(
                            new PartitionAssignor.Subscription(
                                    ConsumerTargetAssignments.subscribedTopics(group, profile)),
                            first -> first));
            members.put(
                    member.id(),
                    new PartitionAssignor.Member(
                            subscription, parking.whole(member), profile.instanceId(), profile.rackId()));
        }
        return new ConsumerSides(group, members);
    }

    /** The work for each member at most: the number of partitions to assign, or of topics to look up. */
    long shares() {
        ConsumerMembers members = ConsumerGroup.of(group).members();
        return Math.max(placementCost(members), members.topics().named());
    }

    private long placementCost(ConsumerMembers members) {
        boolean usesUniform = assignor.name().equals("uniform") || assignor.equals(PartitionAssignors.CLASSIC_RANGE);
        if (!plan.isEmpty() || !usesUniform) {
            return group.partitionCount() * (plan.isEmpty() ? 1 : LargeTargets.COST_BY_WEIGHT);
        }
        long unshared = Math.min(members.unsharedTopics(), group.topicBasis().size());
        long each =
                unshared > 0 ? MAX_COST_BY_COUNT : Math.min(1 + members.racks().size(), MAX_COST_BY_COUNT);
        return group.partitionCount() * each + unshared * COST_OF_UNSHARED_TOPIC;
    }
}
