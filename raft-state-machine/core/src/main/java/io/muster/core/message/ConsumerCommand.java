package io.muster.core.message;

import java.util.SortedMap;
import java.util.SortedSet;

/** Commands that apply only to consumer groups. */
public sealed interface ConsumerCommand extends Command
        permits ConsumerHeartbeat, ClassicCommand, ConsumerCommand.PatternsResolved {
    /**
     * The topics that match a group's patterns, as a gateway resolved them on a member's connection.
     *
     * @param topics the names that match, by pattern
     */
    record PatternsResolved(String groupId, SortedMap<String, SortedSet<String>> topics)
            implements ConsumerCommand, GatewayReport {}
}
