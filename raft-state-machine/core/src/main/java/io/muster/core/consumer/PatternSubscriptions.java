package io.muster.core.consumer;

import io.muster.core.group.PatternLookups;
import io.muster.core.limit.ClientLimit;
import io.muster.core.message.ConsumerCommand.PatternsResolved;
import io.muster.core.message.ConsumerGroupRecord.PatternForgotten;
import io.muster.core.message.ConsumerGroupRecord.PatternResolved;
import io.muster.core.message.Response;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.GroupError;
import io.muster.core.value.history.HistoryEntry.Reason;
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
    private PatternSubscriptions() {}

    /** The patterns for the gateway to resolve now; none if a look-up was requested recently. Records the request. */
    static SortedSet<String> toResolve(GroupDraft draft) {
        ConsumerMembers members = ConsumerGroup.of(draft).members();
        if (members.patternUsers().byKey().isEmpty()) {
            return Collections.emptySortedSet();
        }
        return PatternLookups.request(
                draft,
                new TreeSet<>(members.patternUsers().byKey().keys()),
                pattern -> members.patterns().find(pattern).isPresent());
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
        PatternLookups.onAnswer(draft);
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
        ConsumerParking parking = new ConsumerParking(draft.group());
        return members.all().stream()
                .filter(member -> member.profile().subscribedTopicRegex().equals(pattern))
                .anyMatch(member -> parking.whole(member).byKey().keySet().stream()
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
