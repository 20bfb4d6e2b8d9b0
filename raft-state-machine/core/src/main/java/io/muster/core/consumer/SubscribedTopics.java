package io.muster.core.consumer;

import io.muster.core.collection.Counts;
import io.muster.core.collection.SafeCopies;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/**
 * The topics that a group subscribes to, by name and by pattern. Immutable. The set of all of them is built once and kept for as long
 * as no topic comes or goes, so that a small request to a group with many topics stays cheap.
 */
final class SubscribedTopics {
    static final SubscribedTopics NONE = new SubscribedTopics(Counts.none(), Counts.none(), null);

    /** How many members name each topic. */
    private final Counts<String> named;

    /** How many resolved patterns match each topic. */
    private final Counts<String> matched;

    private volatile @Nullable SortedSet<String> all;

    private SubscribedTopics(Counts<String> named, Counts<String> matched, @Nullable SortedSet<String> all) {
        this.named = named;
        this.matched = matched;
        this.all = all;
    }

    /** After one member has changed the topics that it names. */
    SubscribedTopics withNames(List<String> before, List<String> after) {
        if (before.equals(after)) {
            return this;
        }
        Counts<String> both = named.plus(after);
        Counts<String> next = both.minus(before);
        boolean sameTopics = both.size() == named.size() && next.size() == named.size();
        return new SubscribedTopics(next, matched, sameTopics ? all : null);
    }

    /** After one pattern has changed its matches. */
    SubscribedTopics withMatches(Collection<String> before, Collection<String> after) {
        return new SubscribedTopics(named, matched.plus(after).minus(before), null);
    }

    boolean contains(String topic) {
        return named.contains(topic) || matched.contains(topic);
    }

    /** Whether members name each of these topics already. */
    boolean namesAllOf(List<String> topics) {
        return topics.size() <= named() && topics.stream().allMatch(named::contains);
    }

    Collection<String> names() {
        return named.byKey().keys();
    }

    /** How many topics the members name. */
    int named() {
        return named.size();
    }

    /** How many topics are named, but by fewer than this many members. Costs O(topics). */
    long namedByFewerThan(int members) {
        return named.byKey().values().stream().filter(count -> count < members).count();
    }

    /** How many topics the members would name if one of them changed its names. */
    long namedAfter(List<String> before, List<String> after) {
        Set<String> kept = new HashSet<>(after);
        long added = kept.stream().filter(topic -> !named.contains(topic)).count();
        long dropped = before.stream()
                .filter(topic -> !kept.contains(topic) && named.of(topic) == 1)
                .count();
        return named() + added - dropped;
    }

    SortedSet<String> all() {
        SortedSet<String> known = all;
        if (known == null) {
            List<String> topics = new ArrayList<>(named.byKey().keys());
            topics.addAll(matched.byKey().keys());
            known = SafeCopies.sortedSetOf(topics);
            all = known;
        }
        return known;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SubscribedTopics topics && named.equals(topics.named) && matched.equals(topics.matched);
    }

    @Override
    public int hashCode() {
        return 31 * named.hashCode() + matched.hashCode();
    }

    @Override
    public String toString() {
        return "named " + named + ", matched " + matched;
    }
}
