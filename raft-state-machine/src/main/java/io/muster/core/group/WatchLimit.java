package io.muster.core.group;

import io.muster.core.limit.ClientLimit;
import io.muster.core.message.Response.Refused;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.KnownTopics;
import io.muster.core.value.GroupError;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Limits the topic watch, which all groups of a shard share. A full watch still takes a few names at a time, so that the client that
 * filled it does not lock out ordinary groups.
 */
public final class WatchLimit {
    private WatchLimit() {}

    /** Refuses a request that would add many topics to a full watch. The error is retriable, because other groups may make room. */
    public static Optional<Refused> refusal(GroupDraft draft, Supplier<? extends Collection<String>> topics) {
        if (!draft.context().topics().watchIsFull() && draft.awaitedTopics() <= ClientLimit.WATCHED_TOPICS.max()) {
            return Optional.empty();
        }
        return ClientLimit.TOPICS_ADDED_TO_FULL_WATCH
                .refusal(topics.get().stream()
                        .filter(KnownTopics.of(draft)::isUnknown)
                        .count())
                .map(message -> new Refused(GroupError.COORDINATOR_NOT_AVAILABLE, message));
    }
}
