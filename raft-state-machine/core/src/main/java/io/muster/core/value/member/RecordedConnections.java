package io.muster.core.value.member;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the log keeps of one member's connections.
 *
 * @param byPurpose by {@link ConnectionUse#purpose}; none is unknown
 */
public record RecordedConnections(SortedMap<String, RecordedConnection> byPurpose) {
    public static final RecordedConnections NONE = new RecordedConnections(new TreeMap<>());

    /** A member's further producers are known only to the leader that they commit through. */
    public static final int MAX_PRODUCERS = 8;

    public RecordedConnections {
        SortedMap<String, RecordedConnection> known = new TreeMap<>(byPurpose);
        known.values().removeIf(connection -> connection.id().isEmpty());
        byPurpose = Collections.unmodifiableSortedMap(known);
    }

    public Optional<RecordedConnection> find(String purpose) {
        return Optional.ofNullable(byPurpose.get(purpose));
    }

    /** Of more than {@link #MAX_PRODUCERS} producers, drops the one that connected first; that may be this one. */
    public RecordedConnections with(String purpose, RecordedConnection connection) {
        SortedMap<String, RecordedConnection> next = new TreeMap<>(byPurpose);
        next.put(purpose, connection);
        var producers = next.entrySet().stream()
                .filter(entry -> ConnectionUse.isOfProducer(entry.getKey()))
                .toList();
        if (producers.size() > MAX_PRODUCERS) {
            producers.stream()
                    .reduce((first, other) -> other.getValue()
                                    .recordedAt()
                                    .hasReached(first.getValue().recordedAt())
                            ? first
                            : other)
                    .map(Map.Entry::getKey)
                    .ifPresent(next::remove);
        }
        return new RecordedConnections(next);
    }
}
