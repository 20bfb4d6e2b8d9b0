package io.muster.admin.health;

import java.util.OptionalLong;

/**
 * Learns from a group's recent commits how long the group intentionally lets one topic's records wait. A delay applies to every record, and a hold to the first
 * record of a batch. Both expire only at a commit, so they survive a quiet night. Not thread-safe.
 */
final class TopicRhythm {
    private static final long UNKNOWN = Long.MAX_VALUE;

    /** A hold time is forgotten once no hold of at least half its length has been seen for this multiple of its length. */
    private static final int HOLDS_REMEMBERED = 3;

    private long delayMillis = UNKNOWN;
    private long previousDelayMillis = UNKNOWN;
    private long periodStartMillis;

    private long holdMillis;
    private long heldAtMillis;

    private long committedAtMillis;
    private boolean hasSeenCycle;
    private boolean reachesEnd;
    private int shortCommits;

    /** @param offsets the distance from a newly committed offset to the end of the log */
    void onOffsetsLeft(long offsets) {
        reachesEnd |= offsets == 0;
        shortCommits += offsets == 1 ? 1 : 0;
    }

    /** Whether the group has been seen to commit the end offset of a partition. */
    boolean reachesEnd() {
        return reachesEnd;
    }

    /** Whether the group's commits stop one offset before the end, because of a transaction marker or because the group commits the last record's offset. */
    boolean stopsShort() {
        return !reachesEnd && shortCommits > 1;
    }

    /** @param endsCycle whether the samples cover the whole wait since the partition's previous commit */
    void onCommit(boolean endsCycle, long nowMillis) {
        committedAtMillis = nowMillis;
        hasSeenCycle |= endsCycle;
    }

    /** @param millis the age of the newest record that a commit covers */
    void onDelay(long millis, StallLimit limit, long nowMillis) {
        if (Math.abs(nowMillis - periodStartMillis) >= limit.memoryMillis()) {
            previousDelayMillis = delayMillis;
            delayMillis = UNKNOWN;
            periodStartMillis = nowMillis;
        }
        delayMillis = Math.min(delayMillis, millis);
    }

    /** @param millis how long records had waited before a single commit caught the partition up */
    void onHold(long millis, long nowMillis) {
        if (millis > holdMillis || nowMillis - heldAtMillis > HOLDS_REMEMBERED * holdMillis) {
            holdMillis = millis;
        }
        if (millis >= holdMillis / 2) {
            heldAtMillis = nowMillis;
        }
    }

    /** Whether the group has committed recently, but no full cycle between two commits has yet shown how long its records wait. */
    boolean awaitsFirstCommitCycle(StallLimit limit, long nowMillis) {
        return !hasSeenCycle && committedAtMillis > 0 && nowMillis - committedAtMillis < limit.millis();
    }

    /** Returns how long every record waits at least, as in a retry topic. The result is empty until a record of known age is committed. */
    OptionalLong delayMillis() {
        long millis = Math.min(delayMillis, previousDelayMillis);
        return millis == UNKNOWN ? OptionalLong.empty() : OptionalLong.of(millis);
    }

    /** Returns how long the first record of a batch waits for its commit, as in a sink that flushes now and then. */
    long holdMillis() {
        return holdMillis;
    }
}
