package io.muster.admin.health;

/**
 * Measures how long members have owned a partition without committing the records that wait in it. The times of successive owners add up, because a poison
 * record stops them all. Not thread-safe.
 */
final class CommitTimer {
    private static final long NONE = -1;

    private long elapsedMillis;

    /** The time of the last sample, or {@code NONE} if the timer was not running then. */
    private long runningAtMillis = NONE;

    /** The time that had elapsed at the last commit, which estimates the owner's commit interval. */
    private long lastIntervalMillis;

    private String lastOwner = "";
    private boolean replacedSinceCommit;

    /** When the current owner replaced a working member, or {@code NONE}. A new owner gets more time, because its commit interval is unknown. */
    private long newOwnerAtMillis = NONE;

    void onCommit(StallLimit limit) {
        lastIntervalMillis = elapsedMillis < limit.extendedMillis() ? elapsedMillis : 0;
        replacedSinceCommit = false;
        newOwnerAtMillis = NONE;
        reset();
    }

    /** Restarts the timer, because the owner has committed another partition whose backlog it works off first. */
    void onCommitElsewhere(StallLimit limit) {
        if (runningAtMillis != NONE) {
            lastIntervalMillis = Math.max(lastIntervalMillis, Math.min(elapsedMillis, limit.extendedMillis()));
            elapsedMillis = 0;
        }
    }

    void onOwner(String memberId, PartitionOwners owners, StallLimit limit, long nowMillis) {
        if (memberId.isEmpty() || memberId.equals(lastOwner)) {
            return;
        }
        if (!lastOwner.isEmpty() && !owners.isMember(lastOwner)) {
            newOwnerAtMillis = replacedSinceCommit || elapsedMillis >= limit.millis() ? NONE : nowMillis;
            replacedSinceCommit = true;
        }
        lastOwner = memberId;
    }

    void onOwnerProven() {
        newOwnerAtMillis = NONE;
    }

    boolean hasHadOwner() {
        return !lastOwner.isEmpty();
    }

    /** Whether an owner has left the group since the last commit. */
    boolean wasReplaced() {
        return replacedSinceCommit;
    }

    boolean awaitsNewOwner() {
        return newOwnerAtMillis != NONE;
    }

    void onWaiting(boolean held, long nowMillis) {
        if (held && runningAtMillis != NONE) {
            elapsedMillis += Math.max(0, nowMillis - runningAtMillis);
        }
        runningAtMillis = held ? nowMillis : NONE;
    }

    void suspend() {
        runningAtMillis = NONE;
    }

    void reset() {
        elapsedMillis = 0;
        suspend();
    }

    /** Whether the timer has reached the given time. Always false while the timer is suspended, as when no member owns the partition. */
    boolean hasRunFor(long millis) {
        return runningAtMillis != NONE && elapsedMillis >= millis;
    }

    long allowedMillis(StallLimit limit, long nowMillis) {
        if (newOwnerAtMillis != NONE && nowMillis - newOwnerAtMillis < limit.extendedMillis()) {
            return limit.extendedMillis();
        }
        return Math.max(limit.millis(), Math.min(lastIntervalMillis + limit.millis() / 2, limit.extendedMillis()));
    }
}
