package io.muster.core;

import java.util.Collections;
import java.util.SortedMap;

/**
 * The replicated state of a group. A deleted group keeps its history and configs. All components are immutable, so none is copied;
 * applying a record creates a new instance.
 *
 * @param history what decisions need of it
 * @param configs the group's own configs by Kafka's names
 * @param topicBasis the topics, by name, from which the target of the current group epoch is computed
 * @param commitConnections by member id: the newest connection that it has committed by
 * @param sessionRemainders by member id: the milliseconds that are left of its session; only for members that have gone silent
 */
public record Group(
        String id,
        TypedGroup typed,
        Claim claim,
        HistoryTail history,
        SortedMap<String, String> configs,
        SortedMap<String, TopicInfo> topicBasis,
        PersistentMap<String, CommitConnection> commitConnections,
        PersistentMap<String, Integer> sessionRemainders) {
    /** A group of which nothing is known. */
    public static Group absent(String id) {
        return new Group(
                id,
                new NoGroup(),
                new Claim.None(),
                HistoryTail.EMPTY,
                Collections.emptySortedMap(),
                Collections.emptySortedMap(),
                PersistentMap.empty(),
                PersistentMap.empty());
    }

    public boolean exists() {
        return typed.type().isPresent();
    }

    /** Whether the group has no members and holds no claim. It only waits for its offsets to expire upstream. */
    public boolean isDormant() {
        return typed.isEmpty() && exists() && !(claim instanceof Claim.Held);
    }

    public Group withTyped(TypedGroup next) {
        return new Group(id, next, claim, history, configs, topicBasis, commitConnections, sessionRemainders);
    }

    public Group withClaim(Claim next) {
        return new Group(id, typed, next, history, configs, topicBasis, commitConnections, sessionRemainders);
    }

    public Group withHistory(HistoryTail next) {
        return new Group(id, typed, claim, next, configs, topicBasis, commitConnections, sessionRemainders);
    }

    public Group withConfigs(SortedMap<String, String> next) {
        return new Group(id, typed, claim, history, next, topicBasis, commitConnections, sessionRemainders);
    }

    public Group withTopicBasis(SortedMap<String, TopicInfo> next) {
        return new Group(id, typed, claim, history, configs, next, commitConnections, sessionRemainders);
    }

    public Group withCommitConnections(PersistentMap<String, CommitConnection> next) {
        return new Group(id, typed, claim, history, configs, topicBasis, next, sessionRemainders);
    }

    Group withSessionRemainders(PersistentMap<String, Integer> next) {
        return new Group(id, typed, claim, history, configs, topicBasis, commitConnections, next);
    }
}
