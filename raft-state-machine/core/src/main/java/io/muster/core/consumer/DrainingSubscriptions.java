package io.muster.core.consumer;

import io.muster.core.assignor.partition.PartitionAssignor.Member;
import io.muster.core.assignor.partition.PartitionAssignor.Subscription;
import io.muster.core.collection.Partitions;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Takes drained members out of the assignor's input. A topic that no other member subscribes to stays with the drained members that have
 * partitions of it, and goes to any of its subscribers if there are none.
 */
final class DrainingSubscriptions {
    private DrainingSubscriptions() {}

    static SortedMap<String, Member> apply(SortedMap<String, Member> members, SortedSet<String> draining) {
        if (draining.isEmpty()) {
            return members;
        }
        SortedMap<String, Member> eligible = new TreeMap<>(members);
        eligible.keySet().removeAll(draining);
        Set<UUID> covered = new HashSet<>();
        Set<Subscription> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Member member : eligible.values()) {
            if (seen.add(member.subscription())) {
                covered.addAll(member.subscription().topics());
            }
        }
        SortedMap<String, Member> drained = new TreeMap<>(members);
        drained.keySet().retainAll(draining);
        Set<UUID> kept = new HashSet<>();
        drained.values().forEach(member -> kept.addAll(heldTopics(member)));
        drained.forEach((id, member) -> {
            SortedSet<UUID> topics = new TreeSet<>(member.subscription().topics());
            topics.removeIf(topic -> covered.contains(topic)
                    || (kept.contains(topic) && !member.before().byKey().containsKey(topic)));
            if (!topics.isEmpty()) {
                eligible.put(id, subscribedTo(member, topics));
            }
        });
        return eligible;
    }

    private static List<UUID> heldTopics(Member member) {
        return member.before().byKey().keySet().stream()
                .filter(member.subscription().topics()::contains)
                .toList();
    }

    private static Member subscribedTo(Member member, SortedSet<UUID> topics) {
        Partitions<UUID> before = member.before().filter((topic, partition) -> topics.contains(topic));
        return new Member(new Subscription(topics), before, member.instanceId(), member.rackId());
    }
}
