package io.muster.core.migration;

import io.muster.core.collection.Partitions;
import io.muster.core.group.EpochRecords;
import io.muster.core.group.MemberTimers;
import io.muster.core.message.CommitCommand.TopicPartition;
import io.muster.core.message.ConsumerGroupRecord.CurrentSet;
import io.muster.core.message.ConsumerGroupRecord.GroupSet;
import io.muster.core.message.ConsumerGroupRecord.MemberSet;
import io.muster.core.message.ConsumerGroupRecord.TargetSet;
import io.muster.core.message.MemberProfile;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.classic.ClassicGroup;
import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.classic.ClassicSubscription;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;

/** Stores the members of a classic group as those of a consumer group, at its generation and with their assignments as their targets. */
public final class ConvertedMembers {
    private ConvertedMembers() {}

    /**
     * All topics of the group must be known. Costs O(members + partitions) records and look-ups.
     *
     * @param keepsRoles whether to store which member leads
     */
    static void store(GroupDraft draft, ClassicGroup group, boolean keepsRoles) {
        store(draft, group, member -> profile(member, keepsRoles));
    }

    /** As if every member had also changed to the consumer protocol, and asked for this assignor. */
    public static void storeAsMigrated(GroupDraft draft, ClassicGroup group, String assignor) {
        store(draft, group, member -> {
            MemberSet classic = profile(member, false);
            return new MemberSet(classic.details(), classic.subscribedTopicNames(), "", assignor);
        });
    }

    private static void store(
            GroupDraft draft, ClassicGroup group, Function<ClassicGroup.Member, MemberSet> profileOf) {
        KnownTopics topics = KnownTopics.of(draft);
        TreeSet<String> subscribed = new TreeSet<>();
        group.members()
                .forEach(member -> subscribed.addAll(member.subscription().topics()));
        EpochRecords.updateBasis(draft, subscribed);
        draft.emit(new GroupSet(group.generation(), group.generation(), 0));

        Set<TopicPartition> taken = new HashSet<>();
        Map<String, Partitions<UUID>> assigned = new HashMap<>();
        group.members().forEach(member -> assigned.put(member.memberId(), topics.byId(take(member.assigned(), taken))));
        for (ClassicGroup.Member member : group.members()) {
            Partitions<UUID> own = Objects.requireNonNull(assigned.get(member.memberId()));
            // A cooperative member still has what it owned at its last join and nobody was assigned.
            Partitions<UUID> revoking = topics.byId(take(member.subscription().owned(), taken));
            draft.emit(profileOf.apply(member));
            draft.emit(new TargetSet(member.memberId(), own));
            draft.emit(current(member.memberId(), group.generation(), own, revoking));
            MemberTimers.armSession(draft, member.memberId(), group.generation());
        }
    }

    /** Those of the partitions that no earlier member has. */
    private static Partitions<String> take(Partitions<String> partitions, Set<TopicPartition> taken) {
        Partitions<String> free =
                partitions.filter((topic, partition) -> !taken.contains(new TopicPartition(topic, partition)));
        free.forEach((topic, partition) -> taken.add(new TopicPartition(topic, partition)));
        return free;
    }

    private static MemberSet profile(ClassicGroup.Member member, boolean keepsRole) {
        ClassicSubscription subscription = member.subscription();
        MemberProfile.Details details = new MemberProfile.Details(
                member.memberId(),
                member.instanceId(),
                subscription.rackId(),
                member.client(),
                subscription.rebalanceTimeoutMillis());
        return new MemberSet(
                details,
                subscription.topics(),
                "",
                null,
                keepsRole ? subscription.profile() : subscription.profile().withRole(ClassicProfile.Role.UNKNOWN));
    }

    private static CurrentSet current(String memberId, int epoch, Partitions<UUID> own, Partitions<UUID> revoking) {
        Partitions<UUID> held = own.plus(revoking);
        TreeMap<Integer, Partitions<UUID>> heldSince = new TreeMap<>(held.isEmpty() ? Map.of() : Map.of(epoch, held));
        return new CurrentSet(memberId, epoch, epoch, own, revoking, heldSince);
    }
}
