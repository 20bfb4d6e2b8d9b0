package io.muster.runtime.mailbox;

import io.muster.core.value.GroupError;
import io.muster.runtime.query.ClaimCounts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The mailboxes of a shard's groups, and which of them have something to be decided. Confined to the shard's thread. */
public final class GroupMailboxes {
    private final Map<String, GroupMailbox> byGroup = new LinkedHashMap<>();
    private final Set<GroupMailbox> touched = new LinkedHashSet<>();
    private final ClaimCounter claims = new ClaimCounter();
    private final GroupWatchers watchers = new GroupWatchers();

    /** The group's mailbox, a new one if it has none. */
    public GroupMailbox of(String groupId) {
        GroupMailbox mailbox = byGroup.get(groupId);
        if (mailbox == null) {
            mailbox = new GroupMailbox(groupId, claims);
            byGroup.put(groupId, mailbox);
        }
        return mailbox;
    }

    public Optional<GroupMailbox> find(String groupId) {
        return Optional.ofNullable(byGroup.get(groupId));
    }

    /** Whether this is still the group's mailbox, rather than one from an earlier leadership. */
    public boolean holds(GroupMailbox mailbox) {
        return byGroup.get(mailbox.groupId()) == mailbox;
    }

    public Collection<GroupMailbox> all() {
        return Collections.unmodifiableCollection(byGroup.values());
    }

    public void remove(GroupMailbox mailbox) {
        Optional.ofNullable(byGroup.remove(mailbox.groupId())).ifPresent(GroupMailbox::retire);
    }

    /** Counts the claims of the loaded groups by status. Any thread. */
    public ClaimCounts claims() {
        return claims.counts();
    }

    /** Includes the mailbox in the next round of decisions. */
    public void touch(GroupMailbox mailbox) {
        touched.add(mailbox);
    }

    /** Leaves the mailbox out of the next round. */
    public void untouch(GroupMailbox mailbox) {
        touched.remove(mailbox);
    }

    public boolean hasTouched() {
        return !touched.isEmpty();
    }

    /** Takes at most this many touched mailboxes, in the order in which they were touched. */
    public List<GroupMailbox> takeTouched(int max) {
        List<GroupMailbox> taken = new ArrayList<>();
        for (Iterator<GroupMailbox> each = touched.iterator(); each.hasNext() && taken.size() < max; each.remove()) {
            taken.add(each.next());
        }
        return taken;
    }

    /** Refuses every command that is not decided yet. */
    public void refuseAll(GroupError error, String message) {
        byGroup.values().forEach(mailbox -> mailbox.takeAll().forEach(pending -> pending.refuse(error, message)));
    }

    public void clear() {
        byGroup.values().forEach(GroupMailbox::retire);
        byGroup.clear();
        touched.clear();
    }

    /** Watchers outlast mailboxes and leaderships. */
    public GroupWatchers watchers() {
        return watchers;
    }
}
