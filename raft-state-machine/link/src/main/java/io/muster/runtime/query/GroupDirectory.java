package io.muster.runtime.query;

import io.muster.core.message.GroupRecord;
import io.muster.core.state.Group;
import io.muster.runtime.log.AppliedGroups;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * The groups of one leadership, as lists show them. The shard's thread notes each group that it loads or changes. Other threads list
 * without its help, and read from the store only what nobody has read yet (ADR 6). A stored summary would spare those reads, but
 * cost O(members) per change. A list fails if a group cannot be read, because its caller would take that group for deleted.
 */
public final class GroupDirectory {
    /** A list reads this many groups from the store at once. */
    private static final int GROUPS_PER_READ = 1_000;

    private final ConcurrentNavigableMap<String, Listing> listings = new ConcurrentSkipListMap<>();
    private final AppliedGroups store;
    private final BiFunction<Group, GroupRecord, Group> evolve;
    private volatile boolean scanned;

    /** Gives a group's summary; empty if the group does not exist, or is {@link Unread}. */
    private interface Listing {
        Optional<GroupSummary> summary();
    }

    /** @param evolve applies a record */
    public GroupDirectory(AppliedGroups store, BiFunction<Group, GroupRecord, Group> evolve) {
        this.store = store;
        this.evolve = evolve;
    }

    /** Notes a group as it is applied. Summarizing costs O(members), so it is left to the thread that lists. */
    public void note(Group group) {
        if (group.exists()) {
            listings.put(group.id(), () -> GroupSummary.of(group));
        } else {
            listings.remove(group.id());
        }
    }

    /** Lets go of an evicted group. */
    public void keepOnlySummary(Group group) {
        listings.put(group.id(), summaryOf(group));
    }

    /** Adds the groups that the store holds, and returns their ids. Slow. */
    public synchronized SortedSet<String> scan() {
        SortedSet<String> ids = new TreeSet<>();
        store.forEachId(ids::add);
        ids.forEach(id -> listings.putIfAbsent(id, new Unread()));
        scanned = true;
        return ids;
    }

    /** Waits for a scan that is under way, instead of making another. */
    private synchronized void scanOnce() {
        if (!scanned) {
            scan();
        }
    }

    /** The selected groups by id. Slow while many of them are unread. */
    public List<GroupSummary> list(GroupSelection selection) {
        if (!scanned) {
            scanOnce();
        }
        List<GroupSummary> summaries = new ArrayList<>();
        Map<String, Listing> batch = new LinkedHashMap<>();
        for (Map.Entry<String, Listing> entry :
                listings.tailMap(selection.lowestId()).entrySet()) {
            if (summaries.size() == selection.limit() || !entry.getKey().startsWith(selection.idPrefix())) {
                break;
            }
            if (selection.includesId(entry.getKey())) {
                batch.put(entry.getKey(), entry.getValue());
            }
            if (batch.size() == Math.min(GROUPS_PER_READ, selection.limit() - summaries.size())) {
                summaries.addAll(summarize(batch, selection));
                batch.clear();
            }
        }
        summaries.addAll(summarize(batch, selection));
        return summaries;
    }

    private List<GroupSummary> summarize(Map<String, Listing> batch, GroupSelection selection) {
        List<String> unread = batch.keySet().stream()
                .filter(id -> batch.get(id) instanceof Unread)
                .toList();
        if (!unread.isEmpty()) {
            store.forEachTyped(unread, (id, records) -> {
                Listing read = listingOf(id, records);
                listings.replace(id, batch.put(id, read), read);
            });
        }
        List<GroupSummary> summaries = new ArrayList<>();
        batch.values()
                .forEach(
                        listing -> listing.summary().filter(selection::includes).ifPresent(summaries::add));
        return summaries;
    }

    private Listing listingOf(String groupId, List<GroupRecord> records) {
        Group group = Group.absent(groupId);
        for (GroupRecord record : records) {
            group = evolve.apply(group, record);
        }
        return summaryOf(group);
    }

    private static Listing summaryOf(Group group) {
        Optional<GroupSummary> summary = GroupSummary.of(group);
        return () -> summary;
    }

    /** Without touching the store, so it lacks groups until the scan has ended. */
    public List<String> ids() {
        return List.copyOf(listings.keySet());
    }

    /** Visits the groups that have been read, without touching the store. */
    public void forEachRead(Consumer<GroupSummary> visitor) {
        listings.values().forEach(listing -> listing.summary().ifPresent(visitor));
    }

    /** A group that only a scan has seen. Compared by identity, so that a slow read never replaces a newer listing. */
    private static final class Unread implements Listing {
        @Override
        public Optional<GroupSummary> summary() {
            return Optional.empty();
        }
    }
}
