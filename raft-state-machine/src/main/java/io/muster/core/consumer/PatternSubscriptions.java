package io.muster.core.consumer;

import io.muster.core.limit.ClientLimit;
import io.muster.core.message.ConsumerCommand.PatternsResolved;
import io.muster.core.message.ConsumerGroupRecord.PatternForgotten;
import io.muster.core.message.ConsumerGroupRecord.PatternResolved;
import io.muster.core.message.Response;
import io.muster.core.state.DecisionClock;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.state.LeaderMemory.PatternRequest;
import io.muster.core.value.GroupError;
import io.muster.core.value.HistoryEntry.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Pattern subscriptions. A gateway resolves patterns on a heartbeating member's connection, so that member's permissions apply. The
 * result comes back as a command and, as in Kafka, applies to the whole group.
 */
final class PatternSubscriptions {
    /** As in Kafka, a group's patterns are looked up no more often than this once any of them is resolved. */
    private static final long MIN_INTERVAL_MILLIS = 10_000;

    /** The shorter interval after topics were created. One look-up covers topics that are created together. */
    private static final long INTERVAL_AFTER_CREATION_MILLIS = 1_000;

    /** How long a gateway may take to answer, in milliseconds. */
    private static final long LOOKUP_TIMEOUT_MILLIS = 10_000;

    private PatternSubscriptions() {}

    /** The patterns for the gateway to resolve now; none if a look-up was requested recently. Records the request. */
    static SortedSet<String> toResolve(GroupDraft draft) {
        ConsumerMembers members = ConsumerGroup.of(draft).members();
        if (members.patternUsers().byKey().isEmpty()) {
            return Collections.emptySortedSet();
        }
        TreeSet<String> used = new TreeSet<>(members.patternUsers().byKey().keys());
        long resolved = used.stream()
                .filter(pattern -> members.patterns().find(pattern).isPresent())
                .count();
        DecisionClock clock = draft.clock();
        PatternRequest last = draft.memory().patterns();
        if (last.equals(PatternRequest.NONE) && resolved == used.size()) {
            // A new leader uses its predecessor's results for one interval.
            draft.remember(draft.memory().withPatterns(new PatternRequest(clock.nowMillis(), true)));
            return Collections.emptySortedSet();
        }
        boolean pending = !last.answered() && clock.isBefore(last.askedAtMillis() + LOOKUP_TIMEOUT_MILLIS);
        if (pending
                || (resolved > 0 && clock.isBefore(last.askedAtMillis() + interval(draft, resolved == used.size())))) {
            return Collections.emptySortedSet();
        }
        draft.remember(draft.memory().withPatterns(new PatternRequest(clock.nowMillis(), false)));
        return used;
    }

    /** How long a look-up stays valid. */
    private static long interval(GroupDraft draft, boolean allResolved) {
        if (!allResolved) {
            return MIN_INTERVAL_MILLIS;
        }
        boolean topicsCreated = draft.context().topicsCreatedAtMillis()
                >= draft.memory().patterns().askedAtMillis();
        return topicsCreated
                ? INTERVAL_AFTER_CREATION_MILLIS
                : draft.context().config().onlyConsumer().patternRefreshMillis();
    }

    /** Applies a gateway's result once the metadata of its topics is known. */
    static void onResolved(GroupDraft draft, int index, boolean mayWait, PatternsResolved found) {
        Optional<String> refusal = matchesRefusal(ConsumerGroup.of(draft).members(), found);
        if (refusal.isPresent()) {
            draft.refuse(index, GroupError.INVALID_REGULAR_EXPRESSION, refusal.get());
            return;
        }
        TreeSet<String> matched = new TreeSet<>();
        found.topics().values().forEach(matched::addAll);
        TreeSet<String> unknown = KnownTopics.of(draft).unknownAmong(matched);
        if (!unknown.isEmpty() && mayWait) {
            draft.awaitTopics(index, unknown);
            return;
        }
        List<String> changed = new ArrayList<>();
        found.topics().forEach((pattern, topics) -> {
            if (resolve(draft, pattern, topics)) {
                changed.add("pattern " + pattern + " matches " + topics);
            }
        });
        if (!changed.isEmpty()) {
            ConsumerGroupEpoch.raise(draft, Reason.SUBSCRIPTION_CHANGED, "", String.join(", ", changed));
        } else if (ConsumerGroup.of(draft).members().patterns().size() > ClientLimit.GROUP_PATTERNS.max()) {
            // Patterns that match nothing raise no epoch, and would pile up.
            forgetUnused(draft);
        }
        draft.remember(draft.memory()
                .withPatterns(new PatternRequest(draft.memory().patterns().askedAtMillis(), true)));
        draft.reply(index, new Response.Done());
    }

    /** Refuses matches that grow past the limit. The group keeps those that it has. */
    private static Optional<String> matchesRefusal(ConsumerMembers members, PatternsResolved found) {
        long before = 0;
        long after = 0;
        for (String pattern : members.patternUsers().byKey().keys()) {
            before += members.matchesOf(pattern).size();
            after += found.topics()
                    .getOrDefault(pattern, members.matchesOf(pattern))
                    .size();
        }
        return after <= before ? Optional.empty() : ClientLimit.PATTERN_MATCHES.refusal(after);
    }

    /** Records a pattern's matches if they changed; returns whether that changes the group's subscription. */
    private static boolean resolve(GroupDraft draft, String pattern, SortedSet<String> topics) {
        ConsumerMembers members = ConsumerGroup.of(draft).members();
        SortedSet<String> before = members.patterns().find(pattern).orElse(null);
        if (!members.patternUsers().contains(pattern) || topics.equals(before)) {
            return false;
        }
        draft.emit(new PatternResolved(pattern, topics));
        return before != null || !topics.isEmpty() || anyTargetHasUnsubscribedTopics(draft, pattern);
    }

    /** Whether a member that switched to this pattern still has unsubscribed topics in its target. */
    private static boolean anyTargetHasUnsubscribedTopics(GroupDraft draft, String pattern) {
        ConsumerMembers members = ConsumerGroup.of(draft).members();
        Map<UUID, String> names = NamedPartitions.topicNames(draft);
        return members.all().stream()
                .filter(member -> member.profile().subscribedTopicRegex().equals(pattern))
                .anyMatch(member -> member.target().byKey().keySet().stream()
                        .map(names::get)
                        .anyMatch(name -> name == null || !members.subscribesTo(member.profile(), name)));
    }

    static boolean isResolved(GroupDraft draft, String pattern) {
        return !pattern.isEmpty()
                && ConsumerGroup.of(draft).members().patterns().find(pattern).isPresent();
    }

    /** Deletes the matches of unused patterns. */
    static void forgetUnused(GroupDraft draft) {
        ConsumerMembers members = ConsumerGroup.of(draft).members();
        for (String pattern : new TreeSet<>(members.patterns().keys())) {
            if (!members.patternUsers().contains(pattern)) {
                draft.emit(new PatternForgotten(pattern));
            }
        }
    }
}
