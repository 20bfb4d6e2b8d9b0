package io.muster.core.assignor.partition;

import io.muster.core.assignor.partition.PartitionAssignor.Member;
import io.muster.core.assignor.partition.PartitionAssignor.Subscription;
import io.muster.core.assignor.partition.PartitionAssignor.Topic;
import io.muster.core.collection.PartitionNumbers;
import io.muster.core.collection.Partitions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** All subscribed partitions, numbered from 0 in order of topic id and partition, and their owners so far. */
final class PartitionTable {
    private static final int NOBODY = -1;

    final List<ConsumerSlot> consumers = new ArrayList<>();
    private final List<UUID> topicIds = new ArrayList<>();
    private final List<Topic> topics = new ArrayList<>();
    private final Map<UUID, Integer> topicById = new HashMap<>();
    private final int[] firstByTopic;
    private final int[] topicOf;
    private final int[] owner;
    private final boolean equalSubscriptions;
    private final boolean knowsRacks;

    PartitionTable(SortedMap<String, Member> members, SortedMap<UUID, Topic> existing) {
        members.forEach((id, member) -> consumers.add(new ConsumerSlot(consumers.size(), id, member)));
        Set<Subscription> subscriptions = subscriptions();
        equalSubscriptions = subscriptions.size() <= 1;
        TreeSet<UUID> subscribed = new TreeSet<>();
        subscriptions.forEach(subscription -> subscribed.addAll(subscription.topics()));
        existing.forEach((id, topic) -> {
            if (subscribed.contains(id)) {
                topicById.put(id, topicIds.size());
                topicIds.add(id);
                topics.add(topic);
            }
        });
        firstByTopic = new int[topics.size() + 1];
        for (int topic = 0; topic < topics.size(); topic++) {
            firstByTopic[topic + 1] = firstByTopic[topic] + topics.get(topic).partitions();
        }
        knowsRacks = topics.stream().anyMatch(topic -> topic.racks().isKnown())
                && consumers.stream().anyMatch(consumer -> consumer.member.rackId() != null);
        int size = firstByTopic[topics.size()];
        topicOf = new int[size];
        for (int topic = 0; topic < topics.size(); topic++) {
            Arrays.fill(topicOf, firstByTopic[topic], firstByTopic[topic + 1], topic);
        }
        owner = new int[size];
        Arrays.fill(owner, NOBODY);
    }

    /** The distinct subscriptions. Most instances are shared, so they are compared by identity first. */
    private Set<Subscription> subscriptions() {
        Set<Subscription> shared = Collections.newSetFromMap(new IdentityHashMap<>());
        consumers.forEach(consumer -> shared.add(consumer.member.subscription()));
        return new HashSet<>(shared);
    }

    /** Whether all members subscribe to the same topics. */
    boolean hasEqualSubscriptions() {
        return equalSubscriptions;
    }

    int size() {
        return owner.length;
    }

    int topicCount() {
        return topicIds.size();
    }

    int topicOf(int partition) {
        return topicOf[partition];
    }

    /** The existing topics of a subscription. */
    List<Integer> topicsOf(Subscription subscription) {
        return subscription.topics().stream()
                .map(topicById::get)
                .filter(Objects::nonNull)
                .toList();
    }

    int firstOf(int topic) {
        return firstByTopic[topic];
    }

    /** The partition's number within its topic. */
    int numberOf(int partition) {
        return partition - firstByTopic[topicOf[partition]];
    }

    /** The racks in which the partition has replicas, as far as is known. */
    Set<String> racksOf(int partition) {
        return topics.get(topicOf[partition]).racksOf(numberOf(partition));
    }

    /** Whether at least one partition and one member have a known rack. */
    boolean knowsRacks() {
        return knowsRacks;
    }

    /** Whether the partition has a replica in the member's rack. */
    boolean isNear(ConsumerSlot consumer, int partition) {
        String rack = consumer.member.rackId();
        return rack != null && racksOf(partition).contains(rack);
    }

    boolean isOpen(int partition) {
        return owner[partition] == NOBODY;
    }

    @Nullable
    ConsumerSlot ownerOf(int partition) {
        return owner[partition] == NOBODY ? null : consumers.get(owner[partition]);
    }

    boolean isAnyOpen() {
        return consumers.stream().mapToInt(consumer -> consumer.load).sum() < owner.length;
    }

    /** The unassigned partitions. */
    List<Integer> open() {
        List<Integer> open = new ArrayList<>();
        for (int partition = 0; partition < owner.length; partition++) {
            if (owner[partition] == NOBODY) {
                open.add(partition);
            }
        }
        return open;
    }

    void give(ConsumerSlot consumer, int partition) {
        if (owner[partition] != NOBODY) {
            ConsumerSlot loser = consumers.get(owner[partition]);
            loser.load--;
            loser.changed = true;
        }
        owner[partition] = consumer.index;
        consumer.load++;
        consumer.changed = true;
    }

    /** Decides whether a member may keep a previous partition that is still free. */
    interface Keeper {
        boolean mayKeep(ConsumerSlot consumer, int partition);
    }

    /** Lets members keep their previous partitions if they still subscribe to them and the keeper agrees. */
    void keep(Keeper keeper) {
        for (ConsumerSlot consumer : consumers) {
            int[] had = {0};
            SortedSet<UUID> subscribed = consumer.member.subscribed();
            consumer.member.before().byKey().forEach((id, numbers) -> {
                had[0] += numbers.size();
                Integer topic = topicById.get(id);
                if (topic != null && (equalSubscriptions || subscribed.contains(id))) {
                    keep(consumer, topic, PartitionNumbers.copyOf(numbers), keeper);
                }
            });
            consumer.changed = consumer.load != had[0];
        }
    }

    private void keep(ConsumerSlot consumer, int topic, PartitionNumbers numbers, Keeper keeper) {
        int count = topics.get(topic).partitions();
        for (int place = 0; place < numbers.size() && numbers.at(place) < count; place++) {
            int partition = firstByTopic[topic] + numbers.at(place);
            if (owner[partition] == NOBODY && keeper.mayKeep(consumer, partition)) {
                owner[partition] = consumer.index;
                consumer.load++;
            }
        }
    }

    /** The target of every member. An unchanged target is the same instance as before. */
    SortedMap<String, Partitions<UUID>> targets() {
        for (int topic = 0; topic < topicIds.size(); topic++) {
            UUID id = topicIds.get(topic);
            for (int partition = firstByTopic[topic]; partition < firstByTopic[topic + 1]; partition++) {
                ConsumerSlot consumer = ownerOf(partition);
                if (consumer != null && consumer.changed) {
                    consumer.target.add(id, partition - firstByTopic[topic]);
                }
            }
        }
        TreeMap<String, Partitions<UUID>> targets = new TreeMap<>();
        for (ConsumerSlot consumer : consumers) {
            targets.put(consumer.memberId, consumer.changed ? consumer.target.build() : consumer.member.before());
        }
        return targets;
    }
}
