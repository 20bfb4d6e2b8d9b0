package io.muster.runtime.mailbox;

import io.muster.core.state.Decision;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Signals changes of watched groups. A keep-alive never comes here, and a decision pays one look-up. Confined to the shard's thread. */
public final class GroupWatchers {
    private final Map<String, List<Runnable>> byGroup = new HashMap<>();

    public void add(String groupId, Runnable watcher) {
        byGroup.computeIfAbsent(groupId, id -> new ArrayList<>()).add(watcher);
    }

    public void remove(String groupId, Runnable watcher) {
        List<Runnable> watchers = byGroup.get(groupId);
        if (watchers != null && watchers.remove(watcher) && watchers.isEmpty()) {
            byGroup.remove(groupId);
        }
    }

    public void changed(String groupId) {
        List<Runnable> watchers = byGroup.get(groupId);
        if (watchers != null) {
            watchers.forEach(Runnable::run);
        }
    }

    /** A decision without records may still have moved the claim. */
    public void decided(GroupMailbox before, Decision decision) {
        if (byGroup.containsKey(before.groupId())
                && !before.memory().claim().equals(decision.memory().claim())) {
            changed(before.groupId());
        }
    }
}
