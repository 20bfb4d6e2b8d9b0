package io.muster.core.consumer;

import io.muster.core.collection.Partitions;
import io.muster.core.collection.PersistentMap;
import io.muster.core.collection.SafeCopies;
import io.muster.core.group.Counts;
import io.muster.core.group.MemberIndex;
import io.muster.core.group.MemberIndex.Parts;
import io.muster.core.message.ConsumerGroupRecord.CurrentSet;
import io.muster.core.message.ConsumerGroupRecord.MemberSet;
import io.muster.core.state.GroupMembers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.UUID;

/**
 * The members of a consumer group, with indexes derived from their records.
 *
 * @param topics what they subscribe to
 * @param patternUsers how many members subscribe by each pattern
 * @param votes how many members ask for each assignor
 * @param patterns the topics of each pattern that is resolved
 * @param holders who has each partition, or has not given it up yet
 * @param reconciled how many members have exactly their target, by member epoch
 */
record ConsumerMembers(
        MemberIndex<MemberSet, CurrentSet, Partitions<UUID>> index,
        SubscribedTopics topics,
        Counts<String> patternUsers,
        Counts<String> votes,
        PersistentMap<String, SortedSet<String>> patterns,
        PersistentMap<HeldPartition, String> holders,
        Counts<Integer> reconciled,
        ClassicCounts classic)
        implements GroupMembers<ConsumerMember> {
    /** A partition as a key. */
    record HeldPartition(UUID topicId, int partition) implements Comparable<HeldPartition> {
        @Override
        public int compareTo(HeldPartition other) {
            int topics = topicId.compareTo(other.topicId);
            return topics == 0 ? Integer.compare(partition, other.partition) : topics;
        }
    }

    static final ConsumerMembers NONE = new ConsumerMembers(
            MemberIndex.empty(),
            SubscribedTopics.NONE,
            Counts.none(),
            Counts.none(),
            PersistentMap.empty(),
            PersistentMap.empty(),
            Counts.none(),
            ClassicCounts.NONE);

    @Override
    public int size() {
        return index.size();
    }

    @Override
    public Optional<ConsumerMember> find(String memberId) {
        return index.find(memberId).map(ConsumerMembers::member);
    }

    @Override
    public Optional<ConsumerMember> findStatic(String instanceId) {
        return index.findStatic(instanceId).map(ConsumerMembers::member);
    }

    @Override
    public List<ConsumerMember> all() {
        return index.all().stream().map(ConsumerMembers::member).toList();
    }

    /** Whether every member has exactly what the target of this epoch gives it. */
    boolean areReconciledTo(int assignmentEpoch) {
        return reconciled.byKey().find(assignmentEpoch).orElse(0) == size();
    }

    /** The topics that any member subscribes to, by name or by pattern. */
    SortedSet<String> subscribedTopics() {
        return topics.all();
    }

    /** Whether any member subscribes to the topic, by name or by pattern. */
    boolean subscribeTo(String topic) {
        return topics.contains(topic);
    }

    /** The topics that this profile subscribes to, by name or by pattern. */
    SortedSet<String> subscribedTopics(MemberSet profile) {
        List<String> subscribed = new ArrayList<>(profile.subscribedTopicNames());
        subscribed.addAll(matchesOf(profile.subscribedTopicRegex()));
        return SafeCopies.sortedSetOf(subscribed);
    }

    /** Whether this profile subscribes to the topic, by name or by pattern. */
    boolean subscribesTo(MemberSet profile, String topic) {
        return Collections.binarySearch(profile.subscribedTopicNames(), topic) >= 0
                || matchesOf(profile.subscribedTopicRegex()).contains(topic);
    }

    /** None if the pattern is not resolved. */
    SortedSet<String> matchesOf(String pattern) {
        return patterns.find(pattern).orElse(Collections.emptySortedSet());
    }

    /** Whether the member's pattern is still unresolved. As in Kafka, it matches nothing until then. */
    boolean awaitsPattern(MemberSet profile) {
        return !patternOf(profile).isEmpty()
                && patterns.find(profile.subscribedTopicRegex()).isEmpty();
    }

    /** Whether a member other than this one has the partition, or has not given it up yet. */
    boolean isHeldByOthers(UUID topicId, int partition, String memberId) {
        return holders.find(new HeldPartition(topicId, partition))
                .filter(holder -> !holder.equals(memberId))
                .isPresent();
    }

    ConsumerMembers with(MemberSet set) {
        ConsumerMembers others = uncounted(set.memberId());
        var next = index.withProfile(set);
        return new ConsumerMembers(
                next,
                topics.withNames(namesOf(set.memberId()), set.subscribedTopicNames()),
                others.patternUsers.plus(patternOf(set)),
                others.votes.plus(assignorOf(set)),
                patterns,
                holders,
                recounted(set.memberId(), next),
                others.classic.plus(set.classic()));
    }

    ConsumerMembers with(CurrentSet set) {
        boolean samePartitions = index.current(set.memberId())
                .filter(old -> old.assigned().equals(set.assigned())
                        && old.pendingRevocation().equals(set.pendingRevocation()))
                .isPresent();
        if (samePartitions) {
            return with(set.memberId(), index.withCurrent(set), holders);
        }
        PersistentMap<HeldPartition, String> held = holdersWithout(set.memberId());
        for (HeldPartition partition : heldBy(set)) {
            held = held.with(partition, set.memberId());
        }
        return with(set.memberId(), index.withCurrent(set), held);
    }

    ConsumerMembers withTarget(String memberId, Partitions<UUID> partitions) {
        return with(memberId, index.withTarget(memberId, partitions), holders);
    }

    ConsumerMembers withPattern(String pattern, SortedSet<String> matches) {
        return with(topics.withMatches(matchesOf(pattern), matches), patterns.with(pattern, matches));
    }

    ConsumerMembers withoutPattern(String pattern) {
        return with(topics.withMatches(matchesOf(pattern), List.of()), patterns.without(pattern));
    }

    ConsumerMembers without(String memberId) {
        return uncounted(memberId)
                .with(topics.withNames(namesOf(memberId), List.of()), patterns)
                .with(memberId, index.without(memberId), holdersWithout(memberId));
    }

    private List<String> namesOf(String memberId) {
        return index.profile(memberId).map(MemberSet::subscribedTopicNames).orElse(List.of());
    }

    private ConsumerMembers with(SubscribedTopics nextTopics, PersistentMap<String, SortedSet<String>> nextPatterns) {
        return new ConsumerMembers(index, nextTopics, patternUsers, votes, nextPatterns, holders, reconciled, classic);
    }

    private ConsumerMembers with(
            String changedId,
            MemberIndex<MemberSet, CurrentSet, Partitions<UUID>> next,
            PersistentMap<HeldPartition, String> held) {
        return new ConsumerMembers(
                next, topics, patternUsers, votes, patterns, held, recounted(changedId, next), classic);
    }

    private Counts<Integer> recounted(String id, MemberIndex<MemberSet, CurrentSet, Partitions<UUID>> next) {
        return reconciled.minus(reconciledEpoch(id, index)).plus(reconciledEpoch(id, next));
    }

    private static List<Integer> reconciledEpoch(String id, MemberIndex<MemberSet, CurrentSet, Partitions<UUID>> in) {
        return in.find(id)
                .map(ConsumerMembers::member)
                .filter(member -> member.isReconciledTo(member.epoch()))
                .map(member -> List.of(member.epoch()))
                .orElse(List.of());
    }

    private static ConsumerMember member(Parts<MemberSet, CurrentSet, Partitions<UUID>> parts) {
        MemberSet profile = Objects.requireNonNull(parts.profile());
        CurrentSet current = parts.current();
        Partitions<UUID> target = parts.target();
        return new ConsumerMember(
                profile,
                current == null ? CurrentSet.atJoin(profile.memberId()) : current,
                target == null ? Partitions.none() : target);
    }

    /** The same members, with this member's pattern, vote and protocols removed from the counts. */
    private ConsumerMembers uncounted(String memberId) {
        return index.profile(memberId)
                .map(profile -> new ConsumerMembers(
                        index,
                        topics,
                        patternUsers.minus(patternOf(profile)),
                        votes.minus(assignorOf(profile)),
                        patterns,
                        holders,
                        reconciled,
                        classic.minus(profile.classic())))
                .orElse(this);
    }

    private PersistentMap<HeldPartition, String> holdersWithout(String memberId) {
        PersistentMap<HeldPartition, String> held = holders;
        List<HeldPartition> own =
                index.current(memberId).map(ConsumerMembers::heldBy).orElse(List.of());
        for (HeldPartition partition : own) {
            if (held.find(partition).filter(memberId::equals).isPresent()) {
                held = held.without(partition);
            }
        }
        return held;
    }

    private static List<HeldPartition> heldBy(CurrentSet current) {
        List<HeldPartition> held = new ArrayList<>();
        current.assigned().forEach((topic, partition) -> held.add(new HeldPartition(topic, partition)));
        current.pendingRevocation().forEach((topic, partition) -> held.add(new HeldPartition(topic, partition)));
        return held;
    }

    private static List<String> patternOf(MemberSet profile) {
        String pattern = profile.subscribedTopicRegex();
        return pattern.isEmpty() ? List.of() : List.of(pattern);
    }

    private static List<String> assignorOf(MemberSet profile) {
        String assignor = profile.serverAssignor();
        return assignor == null ? List.of() : List.of(assignor);
    }
}
