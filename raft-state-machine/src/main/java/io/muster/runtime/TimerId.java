package io.muster.runtime;

import io.muster.core.TimerKey;

/** Identifies a timer of a group. */
record TimerId(String groupId, TimerKey key) {
    private static final TimerKey PATIENCE = new TimerKey(TimerKey.Kind.PATIENCE, "");

    /** The timer for the earliest deadline of the group's waiting commands. */
    static TimerId patience(String groupId) {
        return new TimerId(groupId, PATIENCE);
    }

    boolean isPatience() {
        return key.equals(PATIENCE);
    }
}
