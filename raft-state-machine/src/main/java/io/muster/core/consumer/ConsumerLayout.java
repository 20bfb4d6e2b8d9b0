package io.muster.core.consumer;

import io.muster.core.assignor.partition.PartitionAssignor;
import io.muster.core.collection.Partitions;
import io.muster.core.group.LoadPlans;
import io.muster.core.load.Layout;
import io.muster.core.load.WeightedPlacement;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.state.Group;
import io.muster.core.value.load.LoadPlan;
import io.muster.core.value.load.UnitId;
import io.muster.core.value.topic.TopicInfo;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A consumer group as assignment by load sees it. With {@code range}, topics of one size are co-partitioned and move together. */
final class ConsumerLayout implements Layout.Fit {
    private final Group group;
    private final PartitionAssignor assignor;
    private final List<ConsumerMember> members;
    private final List<PartitionAssignor.Member> inputs;
    private final Set<String> racks;
    private final List<Bundle> units = new ArrayList<>();

    private record Bundle(List<TopicInfo> topics, int number) {}

    /** @param eligible the assignor's input */
    ConsumerLayout(Group group, PartitionAssignor assignor, SortedMap<String, PartitionAssignor.Member> eligible) {
        this.group = group;
        this.assignor = assignor;
        members = ConsumerGroup.of(group).members().all().stream()
                .filter(member -> eligible.containsKey(member.id()))
                .toList();
        inputs = members.stream()
                .map(member -> Objects.requireNonNull(eligible.get(member.id())))
                .toList();
        racks = inputs.stream()
                .map(PartitionAssignor.Member::rackId)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        for (List<TopicInfo> topics : bundles()) {
            IntStream.range(0, topics.get(0).partitions()).forEach(number -> units.add(new Bundle(topics, number)));
        }
    }

    private boolean isRange() {
        return assignor.name().equals("range");
    }

    private Collection<List<TopicInfo>> bundles() {
        return isRange()
                ? group.topicBasis().values().stream()
                        .collect(Collectors.groupingBy(TopicInfo::partitions, TreeMap::new, Collectors.toList()))
                        .values()
                : group.topicBasis().values().stream().map(List::of).toList();
    }

    /** Whether the assignor's promises can be kept. */
    boolean canPlace() {
        return !isRange()
                || inputs.stream()
                        .allMatch(input -> input.subscription().topics().size()
                                == group.topicBasis().size());
    }

    Layout layout() {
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
                        .map(member -> new Layout.Member(member.id(), member.origin().stableId(), true))
                        .toList(),
                units.stream()
                        .map(unit -> unit(unit, topic -> Objects.requireNonNull(owners.get(topic.id()))[unit.number()]))
                        .toList(),
                this,
                canPlace()
                        ? LoadPlans.obstacle(group, assignor)
                        : "the group uses range, and its members' subscriptions differ");
    }

    private Layout.Unit unit(Bundle bundle, Function<TopicInfo, Integer> ownerOf) {
        int owner = bundle.topics().stream()
                .map(ownerOf)
                .filter(member -> member != Layout.NOBODY)
                .findFirst()
                .orElse(Layout.NOBODY);
        List<UnitId> partitions = bundle.topics().stream()
                .map(topic -> new UnitId(topic.name(), bundle.number()))
                .toList();
        return new Layout.Unit(partitions.get(0), partitions, owner, owner != Layout.NOBODY && reads(members.get(owner), bundle));
    }

    private static boolean reads(ConsumerMember member, Bundle bundle) {
        return member.epoch() != MemberHeartbeat.TEMPORARY_LEAVE_EPOCH
                && bundle.topics().stream()
                        .allMatch(topic -> member.current().assigned().contains(topic.id(), bundle.number()));
    }

    /** The target of every eligible member. */
    SortedMap<String, Partitions<UUID>> place(LoadPlan plan) {
        int[] owners = WeightedPlacement.owners(layout(), plan);
        List<Map<UUID, List<Integer>>> shares = new ArrayList<>();
        members.forEach(member -> shares.add(new HashMap<>()));
        for (int unit = 0; unit < owners.length; unit++) {
            if (owners[unit] != Layout.NOBODY) {
                for (TopicInfo topic : units.get(unit).topics()) {
                    shares.get(owners[unit])
                            .computeIfAbsent(topic.id(), unused -> new ArrayList<>())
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

    @Override
    public boolean allows(int unit, int member) {
        return inputs.get(member).subscription().topics().contains(firstTopic(unit).id());
    }

    @Override
    public boolean hasPreference(int unit) {
        return replicaRacks(unit).stream().anyMatch(racks::contains);
    }

    @Override
    public boolean prefers(int unit, int member) {
        String rack = inputs.get(member).rackId();
        return rack != null && replicaRacks(unit).contains(rack);
    }

    /** {@code range} does not look at racks. */
    private Set<String> replicaRacks(int unit) {
        return isRange()
                ? Set.of()
                : firstTopic(unit).racks().racksOf(units.get(unit).number());
    }

    private TopicInfo firstTopic(int unit) {
        return units.get(unit).topics().get(0);
    }
}
