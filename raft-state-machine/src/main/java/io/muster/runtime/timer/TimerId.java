package io.muster.runtime.timer;

import io.muster.core.value.TimerKey;

/** Identifies a timer of a group. */
public record TimerId(String groupId, TimerKey key) {
    private static final TimerKey PATIENCE = new TimerKey(TimerKey.Kind.PATIENCE, "");

    /** The timer for the earliest deadline of the group's waiting commands. */
    static TimerId patience(String groupId) {
        return new TimerId(groupId, PATIENCE);
    }

    public boolean isPatience() {
        return key.equals(PATIENCE);
    }
}
