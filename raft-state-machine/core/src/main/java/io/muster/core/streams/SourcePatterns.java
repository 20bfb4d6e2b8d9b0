package io.muster.core.streams;

import io.muster.core.group.PatternLookups;
import io.muster.core.limit.ClientLimit;
import io.muster.core.limit.TopicPattern;
import io.muster.core.message.GroupInspection.Wait;
import io.muster.core.message.Response;
import io.muster.core.message.Response.Refused;
import io.muster.core.message.StreamsCommand.SourcePatternsResolved;
import io.muster.core.message.StreamsGroupRecord.SourcePatternsSet;
import io.muster.core.state.CachedDerivation;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.KnownTopics;
import io.muster.core.streams.assignment.StreamsGroupEpoch;
import io.muster.core.streams.state.StreamsGroup;
import io.muster.core.topology.IndexedTopology;
import io.muster.core.topology.Topologies;
import io.muster.core.topology.TopologyValidation;
import io.muster.core.value.GroupError;
import io.muster.core.value.history.HistoryEntry.Reason;
import io.muster.core.value.topology.Topology;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Source topics by pattern (KIP-1071). As for consumer groups, a gateway resolves the patterns on a heartbeating member's connection, so
 * that member's permissions apply, and the result applies to the whole group.
 */
final class SourcePatterns {
    private static final CachedDerivation<Topologies, SortedMap<String, SortedSet<String>>> WITHOUT_DELETED =
            new CachedDerivation<>(
                    (draft, topologies) -> changes(topologies, topologies.matches(), KnownTopics.of(draft)::isAbsent));

    private SourcePatterns() {}

    /** Refuses the patterns of a joining member's topology if they are invalid or too many. */
    static Optional<Refused> refusal(GroupDraft draft, Topology sent) {
        Topologies known = StreamsGroup.of(draft).topologies();
        SortedSet<String> added = sent.sourcePatterns();
        if (added.isEmpty()) {
            return Optional.empty();
        }
        SortedSet<String> inUse = known.patterns();
        added.removeAll(inUse);
        return ClientLimit.GROUP_PATTERNS
                .check((long) inUse.size() + added.size())
                .or(() -> added.stream()
                        .flatMap(pattern -> TopicPattern.of(pattern).refusal("SourceTopicRegex").stream())
                        .findFirst())
                .map(reason -> new Refused(GroupError.STREAMS_INVALID_TOPOLOGY, reason));
    }

    /** The patterns for the gateway to resolve now. Records the request. */
    static SortedSet<String> toResolve(GroupDraft draft) {
        Topologies topologies = StreamsGroup.of(draft).topologies();
        SortedSet<String> used = topologies.patterns();
        return used.isEmpty() ? used : PatternLookups.request(draft, used, topologies.matches()::containsKey);
    }

    /**
     * Applies a gateway's result once the metadata of its topics is known. A source without metadata would take all tasks away, so the
     * result is dropped if that does not come.
     */
    static void onResolved(GroupDraft draft, int index, boolean mayWait, SourcePatternsResolved found) {
        StreamsGroup group = StreamsGroup.of(draft);
        KnownTopics topics = KnownTopics.of(draft);
        Set<String> internal = new HashSet<>();
        group.topologies()
                .byEpoch()
                .values()
                .forEach(indexed ->
                        internal.addAll(indexed.sent().internalTopics().keySet()));
        SortedMap<String, SortedSet<String>> changes = changes(
                group.topologies(),
                found.topics(),
                name -> topics.isAbsent(name) || internal.contains(name) || TopologyValidation.isInternalToKafka(name));
        Optional<String> excess = excess(group.topologies(), changes);
        if (excess.isPresent()) {
            draft.refuse(index, GroupError.INVALID_REGULAR_EXPRESSION, excess.get());
            return;
        }
        SortedSet<String> matched = new TreeSet<>();
        changes.values().forEach(matched::addAll);
        boolean areKnown = topics.unknownAmong(matched).isEmpty();
        if (!areKnown && mayWait) {
            draft.awaitTopics(index, matched);
            return;
        }
        if (areKnown) {
            apply(draft, changes);
            PatternLookups.onAnswer(draft);
        }
        draft.reply(index, new Response.Done());
    }

    /**
     * Forgets unused patterns, and drops deleted topics from the matches. Waiting for the next look-up would stop the group for a
     * missing source topic.
     */
    static void removeStale(GroupDraft draft) {
        Topologies topologies = StreamsGroup.of(draft).topologies();
        if (topologies.matches().isEmpty()) {
            return;
        }
        SortedSet<String> used = topologies.patterns();
        if (!used.containsAll(topologies.matches().keySet())) {
            SortedMap<String, SortedSet<String>> kept = new TreeMap<>(topologies.matches());
            kept.keySet().retainAll(used);
            draft.emit(new SourcePatternsSet(kept));
        }
        apply(draft, WITHOUT_DELETED.of(draft, topologies));
    }

    /** What the group waits for, for operators. */
    static List<Wait> describeWaits(StreamsGroup group) {
        List<String> pending = group.topologies().patterns().stream()
                .filter(pattern -> !group.topologies().matches().containsKey(pattern))
                .map(pattern -> TopicPattern.of(pattern).quoted())
                .toList();
        return pending.isEmpty()
                ? List.of()
                : List.of(Wait.of("a gateway has yet to resolve the source topic patterns "
                        + HistoryMessages.abbreviated(pending)));
    }

    /** Those matches of patterns in use that differ from the stored ones. */
    private static SortedMap<String, SortedSet<String>> changes(
            Topologies topologies, Map<String, SortedSet<String>> found, Predicate<String> isLeftOut) {
        SortedMap<String, SortedSet<String>> changes = new TreeMap<>();
        for (String pattern : topologies.patterns()) {
            SortedSet<String> names = found.get(pattern);
            if (names != null) {
                SortedSet<String> kept = new TreeSet<>(names);
                kept.removeIf(isLeftOut);
                if (!kept.equals(topologies.matches().get(pattern))) {
                    changes.put(pattern, kept);
                }
            }
        }
        return Collections.unmodifiableSortedMap(changes);
    }

    /**
     * Refuses matches that grow past a limit, so that a running topology keeps those that it has. The first matches of a topology are
     * stored even if they are too many for it: its members then get the reason as a status.
     */
    private static Optional<String> excess(Topologies before, SortedMap<String, SortedSet<String>> changes) {
        if (changes.isEmpty()) {
            return Optional.empty();
        }
        SortedMap<String, SortedSet<String>> matches = new TreeMap<>(before.matches());
        matches.putAll(changes);
        return ClientLimit.PATTERN_MATCHES
                .refusal(matches.values().stream().mapToLong(SortedSet::size).sum())
                .or(() -> before.withMatches(matches).byEpoch().values().stream()
                        .map(IndexedTopology::resolved)
                        .filter(after -> after.exceedsLimits() && isResolved(before.indexOf(after.sent())))
                        .flatMap(after -> after.problem().stream())
                        .map(Response.StreamsStatus::detail)
                        .findFirst());
    }

    private static boolean isResolved(IndexedTopology indexed) {
        return indexed.topology().sourcePatterns().isEmpty();
    }

    private static void apply(GroupDraft draft, SortedMap<String, SortedSet<String>> changes) {
        if (changes.isEmpty() || StreamsGroup.of(draft).isEmpty()) {
            return;
        }
        SortedMap<String, SortedSet<String>> matches =
                new TreeMap<>(StreamsGroup.of(draft).topologies().matches());
        List<String> sentences = new ArrayList<>();
        changes.forEach((pattern, names) -> {
            matches.put(pattern, names);
            sentences.add("pattern " + TopicPattern.of(pattern).quoted() + " matches "
                    + (names.isEmpty() ? "nothing" : HistoryMessages.abbreviated(List.copyOf(names))));
        });
        draft.emit(new SourcePatternsSet(matches));
        StreamsGroupEpoch.raise(draft, Reason.TOPICS_CHANGED, "", String.join("; ", sentences));
    }
}
