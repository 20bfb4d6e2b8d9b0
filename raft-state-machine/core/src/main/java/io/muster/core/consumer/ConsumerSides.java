package io.muster.core.consumer;

import io.muster.core.assignor.partition.PartitionAssignor;
import io.muster.core.assignor.partition.PartitionAssignor.Member;
import io.muster.core.assignor.partition.PartitionAssignor.Subscription;
import io.muster.core.assignor.partition.PartitionAssignor.Topic;
import io.muster.core.collection.Partitions;
import io.muster.core.collection.PartitionsBuilder;
import io.muster.core.group.Eligibility;
import io.muster.core.group.Eligibility.Candidates;
import io.muster.core.pool.Sides;
import io.muster.core.state.Group;
import io.muster.core.value.topic.PartitionRacks;
import io.muster.core.value.topic.TopicInfo;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Applies {@link Eligibility} to the assignor's input. The assignor runs once for each side, and sees that side's partitions
 * as whole, smaller topics.
 */
final class ConsumerSides {
    private final Group group;
    private final Eligibility eligibility;
    private final Sides sides;

    /** The members of each side that the assignor may see. */
    private final List<SortedMap<String, Member>> members;

    /** By topic id, the side that reads each partition. Empty without pools. */
    private final Map<UUID, int[]> readers = new HashMap<>();

    ConsumerSides(Group group, SortedMap<String, Member> all) {
        this.group = group;
        eligibility = new Eligibility(group);
        sides = eligibility.sides();
        List<Candidates<Member>> candidates = eligibility.bySide(all);
        members = candidates.stream().map(ConsumerSides::withLastResorts).toList();
        if (group.pools().isEmpty()) {
            return;
        }
        List<Set<UUID>> ofStaying =
                candidates.stream().map(some -> topicsOf(some.staying())).toList();
        List<Set<UUID>> ofDrained =
                candidates.stream().map(some -> topicsOf(some.drained())).toList();
        for (TopicInfo topic : group.topicBasis().values()) {
            int[] byHome = eligibility.readers(
                    side -> ofStaying.get(side).contains(topic.id()),
                    side -> ofDrained.get(side).contains(topic.id()));
            List<String> name = List.of(topic.name());
            readers.put(
                    topic.id(),
                    IntStream.range(0, topic.partitions())
                            .map(number -> byHome[sides.homeOf(name, number)])
                            .toArray());
        }
    }

    /**
     * The staying members, and the drained ones with the topics that no staying one subscribes to. Such a topic stays with the drained
     * members that have partitions of it, and goes to any of its subscribers if there are none.
     */
    private static SortedMap<String, Member> withLastResorts(Candidates<Member> candidates) {
        if (candidates.drained().isEmpty()) {
            return candidates.staying();
        }
        Set<UUID> covered = topicsOf(candidates.staying());
        Set<UUID> held = candidates.drained().values().stream()
                .flatMap(member -> member.before().byKey().keySet().stream()
                        .filter(member.subscription().topics()::contains))
                .collect(Collectors.toSet());
        SortedMap<String, Member> all = new TreeMap<>(candidates.staying());
        candidates.drained().forEach((id, member) -> {
            SortedSet<UUID> topics = new TreeSet<>(member.subscription().topics());
            topics.removeIf(topic -> covered.contains(topic)
                    || (held.contains(topic) && !member.before().byKey().containsKey(topic)));
            if (!topics.isEmpty()) {
                Partitions<UUID> before = member.before().filter((topic, _) -> topics.contains(topic));
                all.put(id, new Member(new Subscription(topics), before, member.instanceId(), member.rackId()));
            }
        });
        return all;
    }

    private static Set<UUID> topicsOf(Map<String, Member> members) {
        Set<Subscription> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Set<UUID> topics = new HashSet<>();
        for (Member member : members.values()) {
            if (seen.add(member.subscription())) {
                topics.addAll(member.subscription().topics());
            }
        }
        return topics;
    }

    Eligibility eligibility() {
        return eligibility;
    }

    int sideOf(String memberId) {
        return sides.of(memberId);
    }

    /** {@link Sides#NOBODY} if the partition must wait. */
    int readerOf(UUID topic, int number) {
        int[] ofTopic = readers.get(topic);
        return ofTopic == null || number >= ofTopic.length ? sides.rest() : ofTopic[number];
    }

    /** The members of all sides, each with what it may keep of its last target. */
    SortedMap<String, Member> eligible() {
        if (members.size() == 1) {
            return members.get(0);
        }
        SortedMap<String, Member> all = new TreeMap<>();
        members.forEach(all::putAll);
        all.replaceAll((id, member) -> new Member(
                member.subscription(),
                member.before().filter((topic, number) -> readerOf(topic, number) == sideOf(id)),
                member.instanceId(),
                member.rackId()));
        return all;
    }

    /** A member that is left out gets nothing. */
    SortedMap<String, Partitions<UUID>> assign(PartitionAssignor assignor) {
        SortedMap<String, Partitions<UUID>> target = new TreeMap<>();
        for (int side = 0; side < members.size(); side++) {
            if (!members.get(side).isEmpty()) {
                target.putAll(
                        members.size() == 1 ? assignor.assign(members.get(0), wholeTopics()) : assign(assignor, side));
            }
        }
        return target;
    }

    private SortedMap<UUID, Topic> wholeTopics() {
        SortedMap<UUID, Topic> topics = new TreeMap<>();
        group.topicBasis()
                .values()
                .forEach(topic -> topics.put(topic.id(), new Topic(topic.partitions(), topic.racks())));
        return topics;
    }

    private SortedMap<String, Partitions<UUID>> assign(PartitionAssignor assignor, int side) {
        Map<UUID, int[]> numbers = new HashMap<>();
        SortedMap<UUID, Topic> topics = new TreeMap<>();
        for (TopicInfo topic : group.topicBasis().values()) {
            int[] own = IntStream.range(0, topic.partitions())
                    .filter(number -> readerOf(topic.id(), number) == side)
                    .toArray();
            if (own.length > 0) {
                numbers.put(topic.id(), own);
                topics.put(
                        topic.id(),
                        new Topic(
                                own.length,
                                topic.racks().isKnown()
                                        ? PartitionRacks.of(IntStream.of(own)
                                                .mapToObj(topic.racks()::racksOf)
                                                .toList())
                                        : PartitionRacks.UNKNOWN));
            }
        }
        if (topics.isEmpty()) {
            return new TreeMap<>();
        }
        IdentityHashMap<Subscription, Subscription> narrowed = new IdentityHashMap<>();
        SortedMap<String, Member> input = new TreeMap<>(members.get(side));
        input.replaceAll((id, member) -> new Member(
                narrowed.computeIfAbsent(
                        member.subscription(),
                        whole -> new Subscription(whole.topics().stream()
                                .filter(topics::containsKey)
                                .collect(Collectors.toCollection(TreeSet::new)))),
                renumbered(member.before(), numbers, Arrays::binarySearch),
                member.instanceId(),
                member.rackId()));
        SortedMap<String, Partitions<UUID>> target = new TreeMap<>(assignor.assign(input, topics));
        target.replaceAll((id, some) -> renumbered(some, numbers, (own, place) -> own[place]));
        return target;
    }

    /** Leaves out the partitions whose new number is negative. */
    private static Partitions<UUID> renumbered(
            Partitions<UUID> some, Map<UUID, int[]> numbers, ToIntBiFunction<int[], Integer> renumber) {
        PartitionsBuilder<UUID> result = new PartitionsBuilder<>();
        some.forEach((topic, number) -> {
            int[] own = numbers.get(topic);
            int next = own == null ? -1 : renumber.applyAsInt(own, number);
            if (next >= 0) {
                result.add(topic, next);
            }
        });
        return result.build();
    }
}
