package io.muster.runtime;

import io.muster.core.ClassicCommand;
import io.muster.core.Command;
import io.muster.core.GroupError;
import io.muster.core.HeapBytes;
import io.muster.core.MemberHeartbeat;
import io.muster.disk.ByteSizes;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Bounds the heap of the commands that wait for an answer in all shards of a node. Joins wait longest, so they get only half of it. Other
 * small commands are not counted, so members heartbeat and commit however full it is. Any thread.
 */
public final class QueuedCommands {
    private static final long SMALL_BYTES = 4 * 1024;

    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();

    public QueuedCommands(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    long usedBytes() {
        return usedBytes.get();
    }

    /** Counts the command until it is answered, or refuses it with an error that clients retry. The last one in may pass the limit. */
    boolean refuses(PendingCommand pending) {
        Command command = pending.command();
        if (command instanceof MemberHeartbeat heartbeat && heartbeat.isKeepAlive()) {
            return false;
        }
        boolean joins = command instanceof ClassicCommand.Join
                || (command instanceof MemberHeartbeat heartbeat && heartbeat.joins());
        long bytes = HeapBytes.of(command);
        if (!joins && bytes <= SMALL_BYTES) {
            return false;
        }
        long limit = joins ? limitBytes / 2 : limitBytes;
        if (usedBytes.getAndUpdate(used -> used < limit ? used + bytes : used) >= limit) {
            pending.refuse(
                    GroupError.COORDINATOR_LOAD_IN_PROGRESS,
                    "The requests that wait for the coordinator have reached the limit of " + ByteSizes.text(limit)
                            + " (QUEUED_REQUEST_BYTES).");
            return true;
        }
        var unused = pending.answer().whenComplete((response, failure) -> usedBytes.addAndGet(-bytes));
        return false;
    }
}
