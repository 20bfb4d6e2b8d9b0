package io.muster.raft.files;

import java.lang.reflect.Field;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.AwaitToRun;

/**
 * Makes Ratis apply the limits of its cache of log entries (ADR 18). Ratis 3.3.0 does so only at the moment when it closes a segment, and
 * that segment is not on the disk yet. So every shard would keep its last segment, which may hold an entry of 12 MB, for as long as it is
 * quiet. Ratis has no public way to ask for another pass.
 */
final class LogCache {
    private static final String EVICTION_FIELD = "cacheEviction";

    private LogCache() {}

    /** Returns at once. Ratis's own thread evicts, and only what is beyond the limits. */
    static void evictExcess(RaftLog log) {
        try {
            Field field = log.getClass().getDeclaredField(EVICTION_FIELD);
            field.setAccessible(true);
            ((AwaitToRun) field.get(log)).signal();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis has no " + EVICTION_FIELD, e);
        }
    }
}
