package io.muster.core.topology;

import static io.muster.core.state.HistoryMessages.abbreviated;

import java.util.List;

/**
 * One way in which a change of topology can lose state or records.
 *
 * @param topics those that are affected, sorted
 * @param successors the new topics that may be meant to replace them
 */
public record TopologyLoss(Kind kind, List<String> topics, List<String> successors) {
    public TopologyLoss {
        topics = List.copyOf(topics);
        successors = List.copyOf(successors);
    }

    /** What happens to the topics. */
    public enum Kind {
        OTHER_OPERATOR,
        STALE,
        LEFT_BEHIND,
        SOURCE_REPLACED,
        OTHER_INPUT,
        INCOMPLETE_TABLE
    }

    /** The loss in words, as a clause without a period. */
    public String sentence() {
        String names = abbreviated(topics);
        return switch (kind) {
            case OTHER_OPERATOR ->
                "the contents of " + names
                        + " may pass to another operator, because generated names are positions and the topology around them has changed";
            case STALE -> "a new store would start with any stale state that an earlier version left in " + names;
            case LEFT_BEHIND ->
                "the state in " + names + " is left behind"
                        + (successors.isEmpty()
                                ? ", with any results that it still holds back"
                                : ", and " + abbreviated(successors) + " starts without it");
            case SOURCE_REPLACED -> "the position in " + names + " does not carry over to " + abbreviated(successors);
            case OTHER_INPUT ->
                "the state in " + names + " gets its input from other topics, whose keys may be in other partitions";
            case INCOMPLETE_TABLE ->
                "a new table of " + names + " starts empty, and lacks the records that the group has already read";
        };
    }
}
