package io.muster.admin.health;

import io.muster.core.GroupSnapshot;
import io.muster.core.state.GroupConfigs;

/**
 * How long a group's records may wait without a commit.
 *
 * @param nodeMillis {@code health.stuckAfter}
 * @param groupMillis the group config, or 0
 */
public record StallLimit(long nodeMillis, long groupMillis) {
    /** At the defaults, this is a minute more than {@code max.poll.interval.ms}, after which a hung member leaves. */
    private static final int MAX_EXTENSION = 6;

    /** The group config. A classic group uses that of consumer groups. */
    public static long configOf(GroupSnapshot group) {
        return group.config(GroupConfigs.stuckAfter(group.group()));
    }

    long millis() {
        return groupMillis > 0 ? groupMillis : nodeMillis;
    }

    /** The limit for a member that may just commit rarely. A group's own limit is never extended. */
    long extendedMillis() {
        return groupMillis > 0 ? groupMillis : nodeMillis * MAX_EXTENSION;
    }
}
