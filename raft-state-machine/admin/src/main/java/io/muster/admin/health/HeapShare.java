package io.muster.admin.health;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Divides a budget of bytes among holders. When the budget is used up, a holder evicts holders of lower ranks. Not thread-safe. */
final class HeapShare {
    enum Rank {
        /** The load or the last offsets of a group without members, which may never return. */
        EMPTY(0),
        /** The load of a group that {@code health.allGroups} watches at the brokers. */
        WATCHED_ADVICE(1),
        /** The lag history of a group that {@code health.allGroups} watches at the brokers. */
        WATCHED_PAST(2),
        /** The load of a group that gets advice, but is not assigned by load. */
        ADVICE(3),
        /** The lag history of any other group, which is needed to detect stuck partitions. */
        PAST(4),
        /** Both the load and the lag history of a group that is assigned by load. */
        BALANCING(5);

        private final int level;

        Rank(int level) {
            this.level = level;
        }
    }

    private record Room(long bytes, Runnable evict) {}

    private final LongSupplier limitBytes;
    private final long[] usedBytes = new long[Rank.values().length];
    private final List<Map<Object, Room>> rooms = Stream.of(Rank.values())
            .<Map<Object, Room>>map(rank -> new LinkedHashMap<>())
            .toList();

    HeapShare(LongSupplier limitBytes) {
        this.limitBytes = limitBytes;
    }

    /**
     * Replaces the holder's reservation. Returns false if the new one does not fit; the holder then has no reservation, and nobody is evicted.
     *
     * @param evict called if another holder later takes the reserved bytes
     */
    boolean reserve(Object holder, Rank rank, long bytes, Runnable evict) {
        release(holder);
        long others = limitBytes.getAsLong() - bytes;
        if (usedFrom(rank.level) > others) {
            return false;
        }
        for (Map<Object, Room> lower : rooms.subList(0, rank.level)) {
            while (usedFrom(0) > others && !lower.isEmpty()) {
                Map.Entry<Object, Room> oldest = lower.entrySet().iterator().next();
                oldest.getValue().evict().run();
                release(oldest.getKey());
            }
        }
        rooms.get(rank.level).put(holder, new Room(bytes, evict));
        usedBytes[rank.level] += bytes;
        return true;
    }

    /** Moves the holder's reservation, if it has one, to the lowest rank, so that any other rank may evict it. */
    void demote(Object holder) {
        rooms.stream()
                .filter(ofRank -> ofRank.containsKey(holder))
                .map(ofRank -> ofRank.get(holder))
                .findFirst()
                .ifPresent(room -> reserve(holder, Rank.EMPTY, room.bytes(), room.evict()));
    }

    void release(Object holder) {
        for (int rank = 0; rank < usedBytes.length; rank++) {
            Room room = rooms.get(rank).remove(holder);
            usedBytes[rank] -= room == null ? 0 : room.bytes();
        }
    }

    /** Returns the bytes that this rank and all higher ranks have reserved. */
    private long usedFrom(int rank) {
        return Arrays.stream(usedBytes, rank, usedBytes.length).sum();
    }
}
