package io.muster.core;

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
    public ClassicGroup {
        members = List.copyOf(members);
    }

    /** @param assigned by topic name */
    public record Member(
            String memberId,
            @Nullable String instanceId,
            ClientInfo client,
            ClassicSubscription subscription,
            Partitions<String> assigned) {}

    /** The topics that any member subscribes to or has partitions of. */
    public SortedSet<String> topics() {
        TreeSet<String> topics = new TreeSet<>();
        for (Member member : members) {
            topics.addAll(member.subscription().topics());
            topics.addAll(member.assigned().byKey().keySet());
        }
        return topics;
    }
}
