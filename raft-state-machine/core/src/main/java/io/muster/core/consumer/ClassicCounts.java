package io.muster.core.consumer;

import io.muster.core.collection.Counts;
import io.muster.core.message.ConsumerGroupRecord.MemberSet;
import io.muster.core.value.classic.ClassicProfile;
import java.util.List;

/**
 * The classic members of a consumer group in numbers.
 *
 * @param protocols how many of them support each protocol
 * @param coPartitioned how many of them read several topics under {@code range}
 */
record ClassicCounts(int members, Counts<String> protocols, int coPartitioned) {
    static final ClassicCounts NONE = new ClassicCounts(0, Counts.none(), 0);

    /** A member of the consumer protocol does not count. */
    ClassicCounts plus(MemberSet member) {
        ClassicProfile classic = member.classic();
        return classic == null
                ? this
                : new ClassicCounts(
                        members + 1,
                        protocols.plus(classic.protocols()),
                        coPartitioned + countIfCoPartitioned(member, classic));
    }

    ClassicCounts minus(MemberSet member) {
        ClassicProfile classic = member.classic();
        return classic == null
                ? this
                : new ClassicCounts(
                        members - 1,
                        protocols.minus(classic.protocols()),
                        coPartitioned - countIfCoPartitioned(member, classic));
    }

    private static int countIfCoPartitioned(MemberSet member, ClassicProfile classic) {
        return classic.prefersRange() && member.subscribedTopicNames().size() > 1 ? 1 : 0;
    }

    /** Whether all of them support one of these protocols, so that the group could become a classic one again. */
    boolean allSupportOneOf(List<String> names) {
        return names.stream().anyMatch(name -> protocols.byKey().find(name).orElse(0) == members);
    }
}
