package io.muster.runtime.timer;

import io.muster.core.value.TimerKey;

/** Identifies a timer of a group. */
public record TimerId(String groupId, TimerKey key) {
    private static final TimerKey WAIT_DEADLINE = new TimerKey(TimerKey.Kind.WAIT_DEADLINE, "");

    /** The timer for the earliest deadline of the group's waiting commands. */
    static TimerId waitDeadline(String groupId) {
        return new TimerId(groupId, WAIT_DEADLINE);
    }

    static TimerId session(String groupId, String memberId) {
        return new TimerId(groupId, new TimerKey(TimerKey.Kind.SESSION, memberId));
    }

    public boolean isWaitDeadline() {
        return key.equals(WAIT_DEADLINE);
    }
}
