package io.muster.core.value.classic;

import io.muster.core.collection.Partitions;
import io.muster.core.value.member.ClientInfo;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A live classic group of consumers on the brokers, with all that Muster needs to take it over.
 *
 * @param generation 1 or more
 * @param rebalancing whether the broker may begin one more generation before the members are removed
 */
public record ClassicGroup(int generation, boolean rebalancing, List<Member> members) {
    // What a log entry needs at most besides the names. A held partition is in three sets: target, assigned and held
    // since.
    private static final int MEMBER_BYTES = 256;
    private static final int TOPIC_BYTES = 64;
    private static final int NAME_BYTES = 8;
    private static final int HELD_TOPIC_BYTES = 3 * 32;
    private static final int HELD_PARTITION_BYTES = 3 * 5;

    public ClassicGroup {
        members = List.copyOf(members);
    }

    /** @param assigned by topic name */
    public record Member(
            String memberId,
            @Nullable String instanceId,
            ClientInfo client,
            ClassicSubscription subscription,
            Partitions<String> assigned) {

        private long storedBytesAtMost() {
            return MEMBER_BYTES
                    + 3 * bytes(memberId)
                    + bytes(instanceId)
                    + bytes(client.clientId())
                    + bytes(client.clientHost())
                    + bytes(subscription.rackId())
                    + bytes(subscription.profile().protocols())
                    + bytes(subscription.topics())
                    + bytes(assigned.plus(subscription.owned()));
        }
    }

    /** An upper bound for the log entry that stores all members, in bytes. Costs O(subscribed topics + partitions) per member. */
    public long storedBytesAtMost() {
        SortedSet<String> topics = topics();
        return bytes(topics)
                + (long) TOPIC_BYTES * topics.size()
                + members.stream().mapToLong(Member::storedBytesAtMost).sum();
    }

    /** The topics that any member subscribes to or has partitions of. */
    public SortedSet<String> topics() {
        TreeSet<String> topics = new TreeSet<>();
        for (Member member : members) {
            topics.addAll(member.subscription().topics());
            topics.addAll(member.assigned().byKey().keySet());
        }
        return topics;
    }

    private static long bytes(Partitions<String> held) {
        return (long) HELD_TOPIC_BYTES * held.byKey().size() + (long) HELD_PARTITION_BYTES * held.size();
    }

    private static long bytes(Collection<String> names) {
        return names.stream().mapToLong(ClassicGroup::bytes).sum();
    }

    /** UTF-8 needs at most three bytes for a character beyond ASCII. */
    private static long bytes(@Nullable String name) {
        return name == null
                ? 0
                : NAME_BYTES + name.chars().map(c -> c < 0x80 ? 1 : 3).sum();
    }
}
