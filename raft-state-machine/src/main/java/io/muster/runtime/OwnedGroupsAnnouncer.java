package io.muster.runtime;

import io.muster.runtime.mailbox.GroupMailbox;
import io.muster.runtime.port.ShardAnnouncements;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Announces the shard's groups: all of them after the store is scanned, then each creation and deletion. Changes during the scan are
 * merged in. Confined to the shard's thread.
 */
final class OwnedGroupsAnnouncer {
    private final int shard;
    private final long term;
    private final ShardAnnouncements listener;

    /** Whether each group exists that was created or deleted during the scan. */
    private final Map<String, Boolean> changedMeanwhile = new HashMap<>();

    private boolean started;

    OwnedGroupsAnnouncer(int shard, long term, ShardAnnouncements listener) {
        this.shard = shard;
        this.term = term;
        this.listener = listener;
    }

    /** Announces and returns the scanned and in-memory groups, except those deleted since. */
    SortedSet<String> start(SortedSet<String> read, Collection<GroupMailbox> inMemory) {
        SortedSet<String> owned = new TreeSet<>(read);
        changedMeanwhile.forEach((groupId, exists) -> {
            if (exists) {
                owned.add(groupId);
            } else {
                owned.remove(groupId);
            }
        });
        changedMeanwhile.clear();
        started = true;
        inMemory.stream()
                .filter(mailbox -> mailbox.isLoaded() && mailbox.group().exists())
                .forEach(mailbox -> owned.add(mailbox.groupId()));
        listener.ownedAtStart(shard, term, owned);
        return owned;
    }

    /** The group was created or deleted. */
    void changed(String groupId, boolean exists) {
        if (!started) {
            changedMeanwhile.put(groupId, exists);
        }
        listener.ownedChanged(shard, groupId, exists);
    }
}
