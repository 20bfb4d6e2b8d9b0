package io.muster.core.message;

import io.muster.core.collection.Partitions;
import io.muster.core.value.classic.ClassicSubscription;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What gateways have seen of a classic group's traffic. A broker tells neither generation nor timeouts, and no subscriptions while the
 * group rebalances.
 *
 * @param conclusive whether a member that is missing here must reach the brokers without a gateway. Not if a JoinGroup is unanswered, or a
 *     gateway is silent or has just been lost
 * @param complete whether every gateway has answered and none has just been lost. If not, a member may have moved on unseen
 */
public record ObservedGroup(List<Member> members, boolean conclusive, boolean complete) {
    /** The answer of a gateway that has seen nothing of the group. */
    public static final ObservedGroup NOTHING = new ObservedGroup(List.of(), true);

    /** Stands for a gateway that could not tell. */
    public static final ObservedGroup UNKNOWN = new ObservedGroup(List.of(), false, false);

    public ObservedGroup {
        members = List.copyOf(members);
    }

    /** The answer of one gateway. */
    public ObservedGroup(List<Member> members, boolean conclusive) {
        this(members, conclusive, true);
    }

    /**
     * One member as the broker's answers to it show it.
     *
     * @param generation -1 if it has only been given its id
     * @param subscription of its JoinGroup of that generation; null if the gateway did not see it
     * @param assigned from its SyncGroup of that generation; null if the gateway did not see it
     * @param hasUserData whether its last assignment had data of a custom assignor
     */
    public record Member(
            String memberId,
            int generation,
            @Nullable ClassicSubscription subscription,
            @Nullable Partitions<String> assigned,
            boolean hasUserData) {
        /** Both views together. That of an older generation is dropped. */
        public Member plus(Member other) {
            if (generation != other.generation) {
                return generation > other.generation ? this : other;
            }
            return new Member(
                    memberId,
                    generation,
                    MemberProfile.latest(other.subscription, subscription),
                    MemberProfile.latest(other.assigned, assigned),
                    hasUserDataWith(other));
        }

        /** A view without an assignment only remembers an earlier generation's. */
        private boolean hasUserDataWith(Member other) {
            if (other.assigned != null) {
                return other.hasUserData;
            }
            return hasUserData || (assigned == null && other.hasUserData);
        }
    }

    /** What two gateways have seen together, ordered by member id. */
    public ObservedGroup plus(ObservedGroup other) {
        TreeMap<String, Member> byId = new TreeMap<>();
        Stream.concat(members.stream(), other.members.stream())
                .forEach(member -> byId.merge(member.memberId(), member, Member::plus));
        return new ObservedGroup(
                List.copyOf(byId.values()), conclusive && other.conclusive, complete && other.complete);
    }
}
