package io.muster.runtime.query;

import io.muster.core.state.Group;
import io.muster.runtime.log.AppliedGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The groups of one leadership, as lists show them. The shard's thread notes each group that it loads or changes. Other threads list
 * without its help, and read from the store only what nobody has read yet (ADR 6).
 */
public final class GroupDirectory {
    private final ConcurrentNavigableMap<String, Listing> listings = new ConcurrentSkipListMap<>();
    private final AppliedGroups store;
    private final Function<String, Group> read;
    private volatile boolean scanned;

    /** Gives a group's summary; empty if the group does not exist. */
    private interface Listing {
        Optional<GroupSummary> summary();
    }

    /** @param read reads a group from the store */
    public GroupDirectory(AppliedGroups store, Function<String, Group> read) {
        this.store = store;
        this.read = read;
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
        Optional<GroupSummary> summary = GroupSummary.of(group);
        listings.put(group.id(), () -> summary);
    }

    /** Adds the groups that the store holds, and returns their ids. Slow. */
    public SortedSet<String> scan() {
        SortedSet<String> ids = new TreeSet<>();
        store.forEachId(ids::add);
        ids.forEach(id -> listings.putIfAbsent(id, new Unread(id)));
        scanned = true;
        return ids;
    }

    /** The selected groups by id. Slow while many of them are unread. */
    public List<GroupSummary> list(GroupSelection selection) {
        if (!scanned) {
            scan();
        }
        List<GroupSummary> summaries = new ArrayList<>();
        for (Map.Entry<String, Listing> entry :
                listings.tailMap(selection.lowestId()).entrySet()) {
            if (summaries.size() == selection.limit() || !entry.getKey().startsWith(selection.idPrefix())) {
                break;
            }
            if (selection.includesId(entry.getKey())) {
                entry.getValue().summary().filter(selection::includes).ifPresent(summaries::add);
            }
        }
        return summaries;
    }

    /** Without touching the store, so it lacks groups until the scan has ended. */
    public List<String> ids() {
        return List.copyOf(listings.keySet());
    }

    /** Visits the groups that have been read, without touching the store. */
    public void forEachRead(Consumer<GroupSummary> visitor) {
        for (Listing listing : listings.values()) {
            if (!(listing instanceof Unread)) {
                listing.summary().ifPresent(visitor);
            }
        }
    }

    /** A group that only a scan has seen. Compared by identity, so that a slow read never replaces a newer listing. */
    private final class Unread implements Listing {
        private final String groupId;

        Unread(String groupId) {
            this.groupId = groupId;
        }

        @Override
        public Optional<GroupSummary> summary() {
            Optional<GroupSummary> summary = GroupSummary.of(read.apply(groupId));
            listings.replace(groupId, this, () -> summary);
            return summary;
        }
    }
}
