package io.muster.admin.health;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Divides a number of bytes among holders. When it is used up, a holder takes the room of those of lower ranks. Not thread-safe. */
final class HeapShare {
    enum Rank {
        /** The load of a group without members, which may never return. */
        EMPTY(0),
        /** The load of a group that {@code health.allGroups} watches at the brokers. */
        WATCHED_ADVICE(1),
        /** The past of such a group's lag. */
        WATCHED_PAST(2),
        /** The load of a group that only gets advice. */
        ADVICE(3),
        /** The past of a group's lag, which tells whether the group is stuck. */
        PAST(4),
        /** Both, of a group that is assigned by load. */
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
     * Replaces the holder's room. A holder that does not fit has none afterwards, and evicts nobody.
     *
     * @param evict called if the room goes to another holder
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

    /** Lets every other rank take the holder's room, if it has any. */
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

    /** By this rank and the higher ones. */
    private long usedFrom(int rank) {
        return Arrays.stream(usedBytes, rank, usedBytes.length).sum();
    }
}
