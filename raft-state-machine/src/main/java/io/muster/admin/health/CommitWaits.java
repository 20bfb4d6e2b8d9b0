package io.muster.admin.health;

/** What the ages of the records in one partition's commits say about its reader. Not thread-safe. */
final class CommitWaits {
    private Commit last = new Commit(0, 0, 0, false);
    private long lastAtMillis;
    private boolean caughtUp = true;
    private long behindSinceMillis;
    private long levelMillis;
    private long levelSinceMillis;
    private boolean level;

    /**
     * @param oldestMillis the age of the oldest record that it covers
     * @param leftMillis the age of the oldest record that it leaves, or 0
     * @param leavesUndated whether that one is older than the first sample
     */
    record Commit(long records, long oldestMillis, long leftMillis, boolean leavesUndated) {}

    void onCommit(Commit commit, TopicRhythm topic, StallLimit limit, long nowMillis) {
        boolean hadCaughtUp = caughtUp;
        // What a member commits may be one commit interval old, as in Kafka Connect.
        caughtUp = !limit.exceeds(commit.leftMillis, Math.min(nowMillis - lastAtMillis, limit.millis()));
        if (hadCaughtUp) {
            behindSinceMillis = nowMillis - commit.oldestMillis;
        }
        if (hadCaughtUp && caughtUp) {
            // One long wait among short ones was an incident.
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

    /** Whether the last commit was of records that had queued up. A delay by design would be level. */
    boolean worksOffBacklog(StallLimit limit) {
        return limit.exceeds(last.oldestMillis, 0) && !level;
    }

    long behindSinceMillis() {
        return behindSinceMillis;
    }

    /** How long so many records may wait by design for the next commit. */
    long holdMillis(long waiting, TopicRhythm topic, StallLimit limit) {
        // A sink that flushes by size takes longer when its traffic falls.
        boolean fillsBatch = topic.holdMillis() >= limit.millis() && waiting < last.records;
        return Math.max(topic.holdMillis(), fillsBatch ? limit.unknownDelayMillis() : 0);
    }
}
