package io.muster.core.assignor.partition;

import io.muster.core.collection.Partitions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Keeps the promises of a classic client's {@code range}: each topic is spread evenly, and topics with the same size and subscribers have
 * the same owner for each partition number. Ranges would shift at each join, and a classic member learns of a move only with its next
 * heartbeat. So {@code uniform} places each such set of topics as if it were one.
 */
final class StickyRangeAssignor implements PartitionAssignor {
    private final PartitionAssignor uniform = new UniformPartitionAssignor();

    @Override
    public String name() {
        return "range";
    }

    @Override
    public SortedMap<String, Partitions<UUID>> assign(
            SortedMap<String, Member> members, SortedMap<UUID, Topic> topics) {
        List<String> ids = List.copyOf(members.keySet());
        List<Member> inputs = List.copyOf(members.values());
        List<Map<UUID, SortedSet<Integer>>> shares = new ArrayList<>();
        ids.forEach(id -> shares.add(new HashMap<>()));
        bundles(inputs, topics).forEach((shape, bundle) -> {
            // A new topic follows the others.
            UUID model = bundle.stream()
                    .filter(topic -> Arrays.stream(shape.subscribers)
                            .anyMatch(member ->
                                    !numbers(inputs.get(member).before(), topic).isEmpty()))
                    .findFirst()
                    .orElse(bundle.get(0));
            Subscription one = new Subscription(new TreeSet<>(Set.of(model)));
            SortedMap<String, Member> subscribers = new TreeMap<>();
            for (int place : shape.subscribers) {
                Member member = inputs.get(place);
                Partitions<UUID> before = Partitions.copyOf(Map.of(model, numbers(member.before(), model)));
                subscribers.put(ids.get(place), new Member(one, before, member.instanceId(), member.rackId()));
            }
            var placed = uniform.assign(
                    subscribers, new TreeMap<>(Map.of(model, Objects.requireNonNull(topics.get(model)))));
            for (int place : shape.subscribers) {
                SortedSet<Integer> numbers = numbers(placed.getOrDefault(ids.get(place), Partitions.none()), model);
                if (!numbers.isEmpty()) {
                    bundle.forEach(topic -> shares.get(place).put(topic, numbers));
                }
            }
        });
        SortedMap<String, Partitions<UUID>> targets = new TreeMap<>();
        for (int place = 0; place < ids.size(); place++) {
            targets.put(ids.get(place), Partitions.copyOf(shares.get(place)));
        }
        return targets;
    }

    /** What the topics of a bundle have in common. */
    private static final class Shape {
        private static final Comparator<Shape> ORDER = Comparator.<Shape>comparingInt(shape -> shape.partitions)
                .thenComparing(shape -> shape.subscribers, Arrays::compare);

        private final int partitions;
        private final int[] subscribers;

        Shape(int partitions, BitSet subscribers) {
            this.partitions = partitions;
            this.subscribers = subscribers.stream().toArray();
        }
    }

    private static Map<Shape, List<UUID>> bundles(List<Member> members, SortedMap<UUID, Topic> topics) {
        Map<UUID, BitSet> subscribers = new HashMap<>();
        for (int place = 0; place < members.size(); place++) {
            for (UUID topic : members.get(place).subscription().topics()) {
                subscribers.computeIfAbsent(topic, none -> new BitSet()).set(place);
            }
        }
        Map<Shape, List<UUID>> bundles = new TreeMap<>(Shape.ORDER);
        topics.forEach((id, topic) -> {
            BitSet places = subscribers.get(id);
            if (places != null) {
                bundles.computeIfAbsent(new Shape(topic.partitions(), places), none -> new ArrayList<>())
                        .add(id);
            }
        });
        return bundles;
    }

    private static SortedSet<Integer> numbers(Partitions<UUID> partitions, UUID topic) {
        return partitions.byKey().getOrDefault(topic, Collections.emptySortedSet());
    }
}
