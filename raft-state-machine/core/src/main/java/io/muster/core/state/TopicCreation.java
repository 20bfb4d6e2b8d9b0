package io.muster.core.state;

import static io.muster.core.state.LeaderMemory.NEVER;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The state of creating a group's internal topics.
 *
 * @param inFlight whether a gateway was asked to create topics and did not report yet
 * @param failures message by topic of the last report
 * @param denied the topics of that report that the client may not create
 * @param tries consecutive requests after which topics were still missing, for back-off; it includes the one in flight,
 *     and identifies that request's timer
 * @param notBeforeMillis no further request before this time
 */
public record TopicCreation(
        boolean inFlight, SortedMap<String, String> failures, List<String> denied, int tries, long notBeforeMillis) {
    public static final TopicCreation IDLE = new TopicCreation(false, new TreeMap<>(), List.of(), 0, NEVER);

    public TopicCreation {
        if (inFlight && tries == 0) {
            throw new IllegalStateException("a request to create topics is in flight, but is not counted");
        }
        failures = Collections.unmodifiableSortedMap(new TreeMap<>(failures));
    }
}
