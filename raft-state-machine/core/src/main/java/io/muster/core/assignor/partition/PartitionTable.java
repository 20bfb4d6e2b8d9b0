package io.muster.core.assignor.partition;

import io.muster.core.assignor.partition.PartitionAssignor.Member;
import io.muster.core.assignor.partition.PartitionAssignor.Subscription;
import io.muster.core.assignor.partition.PartitionAssignor.Topic;
import io.muster.core.collection.PartitionNumbers;
import io.muster.core.collection.Partitions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * All subscribed partitions, numbered from 0 in order of topic id and partition, and their owners so far. At first, members have what
 * they had before and still subscribe to.
 */
final class PartitionTable {
    /** Stands for a rack that is unknown or has no replica. */
    static final int NO_RACK = -1;

    private static final int NOBODY = -1;

    final List<ConsumerSlot> consumers = new ArrayList<>();
    private final List<UUID> topicIds = new ArrayList<>();
    private final List<Topic> topics = new ArrayList<>();
    private final Map<UUID, Integer> topicById = new HashMap<>();
    private final Map<String, Integer> rackByName = new HashMap<>();
    private final List<int[]> topicsBySubscription = new ArrayList<>();
    private final int[] firstByTopic;
    private final int[] topicOf;
    private final int[] owner;
    private final int[] previousOwner;

    PartitionTable(SortedMap<String, Member> members, SortedMap<UUID, Topic> existing) {
        // Most instances are shared, so they are compared by identity first.
        IdentityHashMap<Subscription, Integer> byInstance = new IdentityHashMap<>();
        Map<Subscription, Integer> subscriptions = new LinkedHashMap<>();
        for (Member member : members.values()) {
            byInstance.computeIfAbsent(
                    member.subscription(), some -> subscriptions.computeIfAbsent(some, key -> subscriptions.size()));
        }
        addTopics(subscriptions.keySet(), existing);
        members.forEach((id, member) -> consumers.add(new ConsumerSlot(
                consumers.size(),
                id,
                member,
                Objects.requireNonNull(byInstance.get(member.subscription())),
                rackNamed(member.rackId()))));
        firstByTopic = new int[topics.size() + 1];
        for (int topic = 0; topic < topics.size(); topic++) {
            firstByTopic[topic + 1] = firstByTopic[topic] + topics.get(topic).partitions();
        }
        int size = firstByTopic[topics.size()];
        topicOf = new int[size];
        for (int topic = 0; topic < topics.size(); topic++) {
            Arrays.fill(topicOf, firstByTopic[topic], firstByTopic[topic + 1], topic);
        }
        owner = new int[size];
        Arrays.fill(owner, NOBODY);
        consumers.forEach(this::keep);
        previousOwner = owner.clone();
    }

    private void addTopics(Set<Subscription> subscriptions, SortedMap<UUID, Topic> existing) {
        TreeSet<UUID> subscribed = new TreeSet<>();
        subscriptions.forEach(subscription -> subscribed.addAll(subscription.topics()));
        existing.forEach((id, topic) -> {
            if (subscribed.contains(id)) {
                topicById.put(id, topicIds.size());
                topicIds.add(id);
                topics.add(topic);
                for (Set<String> racks : topic.racks().sets()) {
                    racks.forEach(rack -> rackByName.putIfAbsent(rack, rackByName.size()));
                }
            }
        });
        for (Subscription subscription : subscriptions) {
            topicsBySubscription.add(subscription.topics().stream()
                    .map(topicById::get)
                    .filter(Objects::nonNull)
                    .mapToInt(Integer::intValue)
                    .toArray());
        }
    }

    private void keep(ConsumerSlot consumer) {
        consumer.member.before().byKey().forEach((id, numbers) -> {
            Integer topic = topicById.get(id);
            if (topic != null && subscribes(consumer, topic)) {
                keep(consumer, topic, PartitionNumbers.copyOf(numbers));
            }
        });
        consumer.changed = consumer.load != consumer.member.before().size();
    }

    private void keep(ConsumerSlot consumer, int topic, PartitionNumbers numbers) {
        int count = topics.get(topic).partitions();
        for (int place = 0; place < numbers.size() && numbers.at(place) < count; place++) {
            int partition = firstByTopic[topic] + numbers.at(place);
            if (isOpen(partition)) {
                give(consumer, partition);
            }
        }
    }

    /** Whether all members subscribe to the same topics. */
    boolean hasEqualSubscriptions() {
        return subscriptionCount() <= 1;
    }

    /** Distinct subscriptions are numbered from 0, in the order of their first members. */
    int subscriptionCount() {
        return topicsBySubscription.size();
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

    /** The existing topics of a subscription, ascending. */
    int[] topicsOf(int subscription) {
        return topicsBySubscription.get(subscription);
    }

    boolean subscribes(ConsumerSlot consumer, int topic) {
        return hasEqualSubscriptions() || Arrays.binarySearch(topicsOf(consumer.subscription), topic) >= 0;
    }

    /** The topic's first partition; for {@link #topicCount()}, the end of the last. */
    int firstOf(int topic) {
        return firstByTopic[topic];
    }

    /** The racks in which the partition has replicas, as far as is known. */
    Set<String> racksOf(int partition) {
        return topics.get(topicOf[partition]).racksOf(partition - firstByTopic[topicOf[partition]]);
    }

    int rackNamed(@Nullable String name) {
        return name == null ? NO_RACK : rackByName.getOrDefault(name, NO_RACK);
    }

    /** Whether any member is in a rack that has a replica. */
    boolean knowsRacks() {
        return consumers.stream().anyMatch(consumer -> consumer.rack != NO_RACK);
    }

    /** Whether the partition has a replica in the member's rack. */
    boolean isNear(ConsumerSlot consumer, int partition) {
        return consumer.rack != NO_RACK && racksOf(partition).contains(consumer.member.rackId());
    }

    boolean isOpen(int partition) {
        return owner[partition] == NOBODY;
    }

    /** The partition must not be open. */
    ConsumerSlot ownerOf(int partition) {
        return consumers.get(owner[partition]);
    }

    /** Null if the partition is new, or its owner has left or no longer subscribes to it. */
    @Nullable
    ConsumerSlot previousOwnerOf(int partition) {
        return previousOwner[partition] == NOBODY ? null : consumers.get(previousOwner[partition]);
    }

    void give(ConsumerSlot consumer, int partition) {
        if (!isOpen(partition)) {
            ownerOf(partition).load--;
        }
        owner[partition] = consumer.index;
        consumer.load++;
    }

    /** The target of every member, once no partition is open. An unchanged target is the same instance as before. */
    SortedMap<String, Partitions<UUID>> targets() {
        for (int partition = 0; partition < owner.length; partition++) {
            ConsumerSlot previous = previousOwnerOf(partition);
            if (previous != ownerOf(partition)) {
                ownerOf(partition).changed = true;
                if (previous != null) {
                    previous.changed = true;
                }
            }
        }
        for (int topic = 0; topic < topicIds.size(); topic++) {
            UUID id = topicIds.get(topic);
            for (int partition = firstByTopic[topic]; partition < firstByTopic[topic + 1]; partition++) {
                ConsumerSlot consumer = ownerOf(partition);
                if (consumer.changed) {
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
