package io.muster.core.group;

import io.muster.core.state.DecisionClock;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.PatternRequest;
import java.util.Collections;
import java.util.SortedSet;
import java.util.function.Predicate;

/** Decides when a gateway is asked to resolve a group's patterns, for all group types. */
public final class PatternLookups {
    /** As in Kafka, a group's patterns are looked up no more often than this once any of them is resolved. */
    private static final long MIN_INTERVAL_MILLIS = 10_000;

    /** The shorter interval after topics were created. One look-up covers topics that are created together. */
    private static final long INTERVAL_AFTER_CREATION_MILLIS = 1_000;

    /** How long a gateway may take to answer, in milliseconds. */
    private static final long LOOKUP_TIMEOUT_MILLIS = 10_000;

    private PatternLookups() {}

    /**
     * The patterns for the gateway to resolve now; none if a look-up was requested recently. Records the request.
     *
     * @param used the group's patterns; not empty
     */
    public static SortedSet<String> request(GroupDraft draft, SortedSet<String> used, Predicate<String> isResolved) {
        long resolved = used.stream().filter(isResolved).count();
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

    /** Records that the gateway has answered. */
    public static void onAnswer(GroupDraft draft) {
        draft.remember(draft.memory()
                .withPatterns(new PatternRequest(draft.memory().patterns().askedAtMillis(), true)));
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
}
