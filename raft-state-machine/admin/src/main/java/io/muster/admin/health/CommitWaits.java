package io.muster.admin.health;

/** Infers from the ages of the records in one partition's commits whether its consumer keeps up or works off a backlog. Not thread-safe. */
final class CommitWaits {
    private Commit last = new Commit(0, 0, 0, false);
    private long lastAtMillis;
    private boolean caughtUp = true;
    private long behindSinceMillis;
    private long levelMillis;
    private long levelSinceMillis;
    private boolean level;

    /**
     * @param oldestMillis the age of the oldest record that the commit covers
     * @param leftMillis the age of the oldest record that is still uncommitted, or 0 if there is none
     * @param leavesUndated whether that record was written before the first sample, so that its age is only a lower bound
     */
    record Commit(long records, long oldestMillis, long leftMillis, boolean leavesUndated) {}

    void onCommit(Commit commit, TopicRhythm topic, StallLimit limit, long nowMillis) {
        boolean hadCaughtUp = caughtUp;
        // A member that keeps up may still commit a position that is one commit interval old, as Kafka Connect does.
        caughtUp = !limit.exceeds(commit.leftMillis, Math.min(nowMillis - lastAtMillis, limit.millis()));
        if (hadCaughtUp) {
            behindSinceMillis = nowMillis - commit.oldestMillis;
        }
        if (hadCaughtUp && caughtUp) {
            // A single long wait among short ones is an incident, and must not become the topic's usual hold time.
            boolean wasPrompt = lastAtMillis > 0 && last.oldestMillis < limit.millis();
            topic.onHold(
                    Math.min(
                            commit.oldestMillis,
                            Math.max(last.oldestMillis, wasPrompt ? 0 : limit.unknownDelayMillis())),
                    nowMillis);
        }
        topic.onCommit(lastAtMillis > 0 && !last.leavesUndated, nowMillis);
        last = commit;
        lastAtMillis = nowMillis;
        if (levelSinceMillis == 0
                || caughtUp != hadCaughtUp
                || limit.exceeds(commit.oldestMillis, levelMillis)
                || limit.exceeds(levelMillis, commit.oldestMillis)) {
            levelMillis = commit.oldestMillis;
            levelSinceMillis = nowMillis;
        }
        level = nowMillis - levelSinceMillis >= limit.extendedMillis();
    }

    Commit last() {
        return last;
    }

    boolean hasCaughtUp() {
        return caughtUp;
    }

    /** Whether the last commit covered records that had queued up. An intended delay does not count, and is recognized by staying constant. */
    boolean worksOffBacklog(StallLimit limit) {
        return limit.exceeds(last.oldestMillis, 0) && !level;
    }

    long behindSinceMillis() {
        return behindSinceMillis;
    }

    /** Returns how long the application may intentionally leave this many records uncommitted. */
    long holdMillis(long waiting, TopicRhythm topic, StallLimit limit) {
        // A sink that flushes by size takes longer to fill a batch when its traffic falls.
        boolean fillsBatch = topic.holdMillis() >= limit.millis() && waiting < last.records;
        return Math.max(topic.holdMillis(), fillsBatch ? limit.unknownDelayMillis() : 0);
    }
}
