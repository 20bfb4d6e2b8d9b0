package io.muster.support;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives out its items by priority, with a guaranteed share for the lower ones. Within a priority the tenants take turns, and a tenant's
 * items keep their order. An item is in it at most once, and every step costs O(1). Not thread-safe.
 */
public final class FairQueue<T> {
    /** One turn in so many goes to {@link Priority#NEW} if it has an item. */
    private static final int NEW_SHARE = 16;

    private static final int BEGUN_SHARE = 4;

    private record Place(Priority priority, String tenant, long sinceMillis) {}

    /** The item that has waited longest is first. */
    private final Map<T, Place> places = new LinkedHashMap<>();

    /** The tenant whose turn is next is first. No map or set in here is empty. */
    private final Map<Priority, Map<String, Set<T>>> byPriority = new EnumMap<>(Priority.class);

    private long turns;

    /** An item that is there already keeps its place, unless its priority has risen. */
    public void add(T item, Priority priority, String tenant, long nowMillis) {
        Place before = places.get(item);
        if (before != null) {
            if (before.priority().compareTo(priority) <= 0) {
                return;
            }
            unlink(item, before);
        }
        places.put(item, new Place(priority, tenant, before == null ? nowMillis : before.sinceMillis()));
        byPriority
                .computeIfAbsent(priority, none -> new LinkedHashMap<>())
                .computeIfAbsent(tenant, none -> new LinkedHashSet<>())
                .add(item);
    }

    /** Takes the item whose turn it is; null if there is none. */
    public @Nullable T poll() {
        if (places.isEmpty()) {
            return null;
        }
        Map<String, Set<T>> tenants = nextPriority();
        String tenant = tenants.keySet().iterator().next();
        Set<T> items = Objects.requireNonNull(tenants.remove(tenant));
        tenants.put(tenant, items);
        T item = items.iterator().next();
        remove(item);
        return item;
    }

    private Map<String, Set<T>> nextPriority() {
        turns++;
        Priority due = turns % NEW_SHARE == 0 ? Priority.NEW : Priority.BEGUN;
        Map<String, Set<T>> guaranteed = turns % BEGUN_SHARE == 0 ? byPriority.get(due) : null;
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
        Map<String, Set<T>> tenants = Objects.requireNonNull(byPriority.get(place.priority()));
        tenants.computeIfPresent(
                place.tenant(), (tenant, items) -> items.remove(item) && items.isEmpty() ? null : items);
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
