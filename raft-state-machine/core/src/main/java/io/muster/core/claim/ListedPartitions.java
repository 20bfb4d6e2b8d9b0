package io.muster.core.claim;

import io.muster.core.collection.SafeCopies;
import io.muster.core.message.Arrival;
import io.muster.core.message.BrokerOperation;
import io.muster.core.message.BrokerOutcome;
import io.muster.core.message.ClassicCommand;
import io.muster.core.message.ConsumerHeartbeat;
import io.muster.core.state.ClaimListing;
import io.muster.core.state.ClaimListing.Update;
import io.muster.core.state.Group;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.claim.Claim;
import io.muster.core.value.claim.ClaimSubscription;
import io.muster.core.value.topic.TopicInfo;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Keeps the group's partitions in the claim's assignment, for lag exporters that ask the brokers (ADR 3). A consumer group's first join
 * and every fence carry them. If they change and no fence comes, one is made for them. They depend on the topics alone, so a rebalance costs nothing here.
 * The same fences carry the {@link ListedTopics}.
 */
final class ListedPartitions {
    /** Changes within this time share a fence, and a group that lives less long needs none. */
    static final long DELAY_MILLIS = 2_000;

    /** The brokers store the assignment in one record of at most 1 MB by default, and write it again at every fence. */
    static final int MAX_BYTES = 128 * 1024;

    private static final int TOPIC_HEADER_BYTES = Short.BYTES + Integer.BYTES;

    private ListedPartitions() {}

    /**
     * The claim's join, which names the topics of the consumer that waits for it. Empty for a moment while those are looked up, because
     * that takes less than the fence that it saves.
     */
    static Optional<BrokerOperation.Join> join(GroupDraft draft, List<Arrival> arrivals, boolean deferrable) {
        Optional<Arrival> first = IntStream.range(0, draft.group().typed().isEmpty() ? arrivals.size() : 0)
                .filter(index -> !draft.isAnswered(index)
                        && topicsOfJoin(arrivals.get(index)).isPresent())
                .mapToObj(arrivals::get)
                .findFirst();
        SortedSet<String> names = SafeCopies.sortedSetOf(
                first.flatMap(ListedPartitions::topicsOfJoin).orElse(List.of()));
        KnownTopics topics = KnownTopics.of(draft);
        if (names.stream().anyMatch(topics::isUnknown)
                && !AdmissionTimeouts.isGraceOver(draft, first.orElseThrow().arrivedAtMillis())) {
            return Optional.empty();
        }
        return Optional.of(new BrokerOperation.Join(
                draft.context().config().retention().claimSessionTimeoutMillis(),
                deferrable,
                countsOf(names, topics.existing(names)),
                ClaimSubscription.of(names),
                EarlyRelease.state(draft).generation()));
    }

    private static Optional<List<String>> topicsOfJoin(Arrival arrival) {
        return switch (arrival.command()) {
            case ClassicCommand.Join join -> Optional.of(join.subscription().topics());
            case ConsumerHeartbeat join -> Optional.ofNullable(join.subscribedTopicNames());
            default -> Optional.empty();
        };
    }

    static BrokerOperation.Fence fence(GroupDraft draft, Claim.Held held) {
        ClaimSubscription topics = ListedTopics.wanted(draft);
        return new BrokerOperation.Fence(
                held.identity(),
                held.sessionTimeoutMillis(),
                wanted(draft.group()),
                topics,
                ListedTopics.mayDropOthers(draft, topics));
    }

    /** Brings the claim's heartbeat forward if the group's partitions have changed. Costs O(1) unless its topics have. */
    @SuppressWarnings("ReferenceEquality") // Comparing the topics would cost O(topics) in every decision.
    static void follow(GroupDraft draft) {
        Group group = draft.group();
        ClaimListing listing = listing(draft);
        if (group.topicBasis() == listing.comparedWith() || listing.update() != Update.IDLE || !mayUpdate(draft)) {
            return;
        }
        boolean outdated = areOutdated(draft);
        set(
                draft,
                new ClaimListing(
                        listing.partitionCounts(),
                        listing.topics(),
                        group.topicBasis(),
                        outdated ? Update.DUE : Update.IDLE));
        if (outdated) {
            draft.arm(ClaimDraft.HEARTBEAT, DELAY_MILLIS, 0);
        }
    }

    static boolean areOutdated(GroupDraft draft) {
        SortedMap<String, Integer> wanted = wanted(draft.group());
        return (!wanted.isEmpty() && !wanted.equals(listing(draft).partitionCounts()))
                || ListedTopics.areOutdated(draft);
    }

    static void update(GroupDraft draft, Claim.Held held) {
        ClaimDraft.start(draft, fence(draft, held));
        set(draft, listing(draft).at(Update.SENT));
    }

    /** An update that did not take effect is repeated in place of the next heartbeat. */
    static void onEnded(GroupDraft draft, BrokerOperation operation, BrokerOutcome outcome) {
        ClaimListing before = listing(draft);
        SortedMap<String, Integer> listed = before.partitionCounts();
        if (outcome instanceof BrokerOutcome.Fenced fenced && operation instanceof BrokerOperation.Fence fence) {
            listed = fenced.assigned() ? fence.partitionCounts() : ClaimListing.NONE.partitionCounts();
        } else if (outcome instanceof BrokerOutcome.Joined joined
                && joined.assigned()
                && operation instanceof BrokerOperation.Join join) {
            listed = join.partitionCounts();
        } else if (outcome instanceof BrokerOutcome.Joined || outcome instanceof BrokerOutcome.Left) {
            listed = ClaimListing.NONE.partitionCounts();
        }
        // The end of an operation sets the heartbeat's timer anew, so an update that was due has to be found again.
        set(
                draft,
                new ClaimListing(
                        listed,
                        ListedTopics.after(draft, operation, outcome),
                        before.update() == Update.SENT ? before.comparedWith() : ClaimListing.NONE.comparedWith(),
                        Update.IDLE));
    }

    /** A new leader's first fence keeps its pace, and carries the partitions anyway. */
    private static boolean mayUpdate(GroupDraft draft) {
        return draft.group().claim() instanceof Claim.Held
                && !draft.group().typed().isEmpty()
                && draft.memory().commits().known()
                && ClaimDraft.of(draft).operation().isEmpty();
    }

    /** An empty group keeps what it had, so its lag shows. */
    private static SortedMap<String, Integer> wanted(Group group) {
        return countsOf(group.typed().isEmpty() ? List.of() : group.typed().consumedTopics(), group.topicBasis());
    }

    /** The partition counts of the topics that fit, in the order of their names. */
    private static SortedMap<String, Integer> countsOf(Collection<String> names, Map<String, TopicInfo> topics) {
        SortedMap<String, Integer> counts = new TreeMap<>();
        long bytesLeft = MAX_BYTES;
        for (String name : names) {
            TopicInfo topic = topics.get(name);
            if (topic != null && bytesOf(topic) <= bytesLeft) {
                bytesLeft -= bytesOf(topic);
                counts.put(name, topic.partitions());
            }
        }
        return counts;
    }

    private static long bytesOf(TopicInfo topic) {
        return TOPIC_HEADER_BYTES + topic.name().length() + (long) Integer.BYTES * topic.partitions();
    }

    private static ClaimListing listing(GroupDraft draft) {
        return ClaimDraft.of(draft).listing();
    }

    private static void set(GroupDraft draft, ClaimListing next) {
        ClaimDraft.change(draft, progress -> progress.withListing(next));
    }
}
