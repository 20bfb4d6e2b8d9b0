package io.muster.support;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives out its items by priority, with a guaranteed share for the lower ones. Within a priority the tenants take turns. A tenant's
 * turns go alternately to its most senior item and to the one that has waited longest. An item is in it at most once, and every step costs
 * O(log n). Not thread-safe.
 */
public final class FairQueue<T> {
    /** The rank of an item that has no seniority, and so waits in order. */
    public static final long UNRANKED = Long.MAX_VALUE;

    /** One turn in so many goes to {@link Priority#NEW} if it has an item. */
    private static final int NEW_SHARE = 16;

    private static final int BEGUN_SHARE = 4;

    private record Place(Priority priority, String tenant, long rank, long sinceMillis) {}

    /** The items of one tenant and priority. */
    private static final class Line<T> {
        private final Set<T> byArrival = new LinkedHashSet<>();
        private final NavigableMap<Long, T> byRank = new TreeMap<>();
        private boolean seniorsTurn;

        void add(T item, long rank) {
            byArrival.add(item);
            if (rank != UNRANKED) {
                byRank.put(rank, item);
            }
        }

        T next() {
            seniorsTurn = !seniorsTurn;
            return seniorsTurn && !byRank.isEmpty()
                    ? byRank.firstEntry().getValue()
                    : byArrival.iterator().next();
        }

        /** Returns whether the line is empty now. */
        boolean remove(T item, long rank) {
            byRank.remove(rank, item);
            byArrival.remove(item);
            return byArrival.isEmpty();
        }
    }

    /** The item that has waited longest is first. */
    private final Map<T, Place> places = new LinkedHashMap<>();

    /** The tenant whose turn is next is first. No map or line in here is empty. */
    private final Map<Priority, Map<String, Line<T>>> byPriority = new EnumMap<>(Priority.class);

    private long turns;

    /** Adds an item that has no rank. */
    public void add(T item, Priority priority, String tenant, long nowMillis) {
        add(item, priority, tenant, UNRANKED, nowMillis);
    }

    /**
     * An item that is there already keeps its place, unless its priority has risen.
     *
     * @param rank the lowest is the most senior
     */
    public void add(T item, Priority priority, String tenant, long rank, long nowMillis) {
        Place before = places.get(item);
        if (before != null) {
            if (before.priority().compareTo(priority) <= 0) {
                return;
            }
            unlink(item, before);
        }

        places.put(item, new Place(priority, tenant, rank, before == null ? nowMillis : before.sinceMillis()));
        byPriority
                .computeIfAbsent(priority, none -> new LinkedHashMap<>())
                .computeIfAbsent(tenant, none -> new Line<>())
                .add(item, rank);
    }

    /** Takes the item whose turn it is; null if there is none. */
    public @Nullable T poll() {
        return poll(tenant -> true);
    }

    /** The same among the tenants that pass the test. It looks only at the priority whose turn it is. */
    public @Nullable T poll(Predicate<String> mayGo) {
        if (places.isEmpty()) {
            return null;
        }
        Map<String, Line<T>> tenants = nextPriority();
        for (String tenant : tenants.keySet()) {
            if (mayGo.test(tenant)) {
                return take(tenants, tenant);
            }
        }
        return null;
    }

    private T take(Map<String, Line<T>> tenants, String tenant) {
        Line<T> line = Objects.requireNonNull(tenants.remove(tenant));
        tenants.put(tenant, line);
        T item = line.next();
        remove(item);
        return item;
    }

    private Map<String, Line<T>> nextPriority() {
        turns++;
        Priority due = turns % NEW_SHARE == 0 ? Priority.NEW : Priority.BEGUN;
        Map<String, Line<T>> guaranteed = turns % BEGUN_SHARE == 0 ? byPriority.get(due) : null;
        return guaranteed != null ? guaranteed : byPriority.values().iterator().next();
    }

    /** Returns whether the item was there. */
    public boolean remove(T item) {
        Place place = places.remove(item);
        if (place != null) {
            unlink(item, place);
        }
        return place != null;
    }

    private void unlink(T item, Place place) {
        Map<String, Line<T>> tenants = Objects.requireNonNull(byPriority.get(place.priority()));
        tenants.computeIfPresent(place.tenant(), (tenant, line) -> line.remove(item, place.rank()) ? null : line);
        if (tenants.isEmpty()) {
            byPriority.remove(place.priority());
        }
    }

    public boolean isEmpty() {
        return places.isEmpty();
    }

    /** When the item that has waited longest was added; {@link Long#MAX_VALUE} if there is none. */
    public long oldestMillis() {
        return places.isEmpty()
                ? Long.MAX_VALUE
                : places.values().iterator().next().sinceMillis();
    }
}
