package io.muster.runtime;

import io.muster.core.message.InternalCommand;
import io.muster.core.value.CoordinatorConfig;
import io.muster.runtime.port.ShardPorts;
import io.muster.runtime.query.StoredGroupReader;
import java.util.Iterator;
import java.util.SortedSet;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Background passes over a shard that handle what no request would: groups whose clients died, claims without a group, and expired
 * histories. They restart with each leadership. Confined to the shard's thread.
 */
final class ShardSweeper {
    static final long RETRY_MILLIS = 1_000;
    private static final long MAX_SWEEP_INTERVAL_MILLIS = 3_600_000;

    /** A shard with fewer groups visits them all at once. */
    private static final int FEW_GROUPS = 100;

    /** The maximum number of visits that a heartbeat waits for on a larger shard. */
    private static final int VISITS_PER_STEP = 20;

    private static final int MAX_HISTORIES_PER_SWEEP = 500;

    /**
     * The leader's callbacks for these passes.
     *
     * @param begin takes the groups that the store holds at the start; returns those to visit
     * @param visit processes a group, loading it if necessary
     * @param deliver hands a command to its group
     */
    record Visits(UnaryOperator<SortedSet<String>> begin, Consumer<String> visit, Consumer<InternalCommand> deliver) {}

    private final CoordinatorConfig config;
    private final StoredGroupReader reader;
    private final ShardPorts ports;
    private final Executor shardThread;
    private final Visits visits;
    private long term;

    /** @param shardThread runs what comes back from other threads */
    ShardSweeper(
            CoordinatorConfig config, StoredGroupReader reader, ShardPorts ports, Executor shardThread, Visits visits) {
        this.config = config;
        this.reader = reader;
        this.ports = ports;
        this.shardThread = shardThread;
        this.visits = visits;
    }

    void begin(long newTerm) {
        term = newTerm;
        readIds(newTerm);
    }

    void end() {
        term = 0;
    }

    /** Whether this leadership still lasts. */
    boolean isIn(long ofTerm) {
        return ofTerm != 0 && term == ofTerm;
    }

    /** Visits a group after a delay, which avoids a busy loop while a failure lasts. */
    void visitLater(String groupId, long delayMillis) {
        later(delayMillis, () -> visits.visit().accept(groupId));
    }

    private void readIds(long ofTerm) {
        reader.readIds(
                ids -> shardThread.execute(() -> visitAll(ofTerm, ids)),
                () -> shardThread.execute(() -> later(RETRY_MILLIS, () -> readIds(ofTerm))));
    }

    /**
     * Visits every group, so that members whose clients died do expire. On a large shard the first heartbeat interval belongs to the live
     * groups, which load themselves; the visits are then spread over half a session timeout (ADR 6).
     */
    private void visitAll(long ofTerm, SortedSet<String> ids) {
        if (!isIn(ofTerm)) {
            return;
        }
        SortedSet<String> groupIds = visits.begin().apply(ids);
        if (groupIds.size() < FEW_GROUPS) {
            groupIds.forEach(visits.visit());
            sweep(ofTerm);
            return;
        }
        long spanMillis = config.consumer().sessionTimeoutMillis() / 2;
        long pauseMillis = Math.max(1, spanMillis * VISITS_PER_STEP / groupIds.size());
        later(config.consumer().heartbeatIntervalMillis(), () -> visitSome(groupIds.iterator(), pauseMillis));
    }

    /** Each step schedules the next, so steps never pile up on a busy thread. */
    private void visitSome(Iterator<String> groupIds, long pauseMillis) {
        for (int i = 0; i < VISITS_PER_STEP && groupIds.hasNext(); i++) {
            visits.visit().accept(groupIds.next());
        }
        if (groupIds.hasNext()) {
            later(pauseMillis, () -> visitSome(groupIds, pauseMillis));
        } else {
            sweep(term);
        }
    }

    /** Scans the remnants of deleted groups. */
    private void sweep(long ofTerm) {
        long outlived = ports.clock().wallMillis() - config.retention().historyMillis();
        reader.readRemnants(
                outlived,
                MAX_HISTORIES_PER_SWEEP,
                remnants -> shardThread.execute(() -> clear(ofTerm, remnants)),
                () -> shardThread.execute(() -> later(RETRY_MILLIS, () -> sweep(ofTerm))));
    }

    private void clear(long ofTerm, StoredGroupReader.Remnants remnants) {
        if (!isIn(ofTerm)) {
            return;
        }
        remnants.claimed().forEach(visits.visit());
        remnants.outlived().forEach(groupId -> visits.deliver().accept(new InternalCommand.HistoryExpired(groupId)));
        boolean more = remnants.outlived().size() == MAX_HISTORIES_PER_SWEEP;
        later(more ? RETRY_MILLIS : sweepIntervalMillis(), () -> sweep(ofTerm));
    }

    private long sweepIntervalMillis() {
        return Math.max(
                RETRY_MILLIS,
                Math.min(MAX_SWEEP_INTERVAL_MILLIS, config.retention().historyMillis() / 10));
    }

    /** Does something on the shard's thread later, if this leadership lasts until then. */
    void later(long delayMillis, Runnable step) {
        long ofTerm = term;
        ports.timers()
                .schedule(
                        () -> shardThread.execute(() -> {
                            if (isIn(ofTerm)) {
                                step.run();
                            }
                        }),
                        delayMillis);
    }
}
