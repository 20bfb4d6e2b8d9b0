package io.muster.gateway.coordinator;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.core.collection.SafeCopies;
import io.muster.session.RefusalTable;
import io.muster.session.RefusalTally;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/**
 * Counts this gateway's refusals and sends the counts to every node, at a bounded rate (ADR 16). A node that connects
 * gets all of them, so it learns of those that happened while it was away. Thread-safe.
 */
final class RefusalReports {
    static final int MAX_PER_FRAME = 100;
    static final long PAUSE_MILLIS = 100;

    private final String gatewayId;
    private final ObjLongConsumer<Runnable> timer;
    private final RefusalTable all = new RefusalTable();

    @GuardedBy("this")
    private final Map<NodeSession, RefusalTable> unsent = new HashMap<>();

    @GuardedBy("this")
    private boolean sending;

    /** @param timer runs a step after so many milliseconds, one step at a time */
    RefusalReports(String gatewayId, ObjLongConsumer<Runnable> timer) {
        this.gatewayId = gatewayId;
        this.timer = timer;
    }

    /** @param owned whether Muster has the group */
    synchronized void add(ClientRefusal refusal, boolean owned) {
        RefusalTally.Key key = new RefusalTally.Key(refusal.groupId(), refusal.request(), refusal.error(), gatewayId);
        RefusalTally sum = all.add(RefusalTally.of(key, poolOf(refusal, owned), refusal.client()));
        unsent.values().forEach(table -> table.put(sum));
        startSending();
    }

    private static RefusalTally.Pool poolOf(ClientRefusal refusal, boolean owned) {
        if (refusal.isTransient()) {
            return RefusalTally.Pool.TRANSIENT;
        }
        return owned ? RefusalTally.Pool.OWNED : RefusalTally.Pool.UNKNOWN_GROUP;
    }

    /** @param nowMillis milliseconds since 1970 */
    synchronized void onOpened(NodeSession session, long nowMillis) {
        unsent.keySet().removeIf(NodeSession::hasEnded);
        RefusalTable table = new RefusalTable();
        all.all(nowMillis).forEach(table::put);
        unsent.put(session, table);
        startSending();
    }

    private synchronized void startSending() {
        if (!sending && hasUnsent()) {
            sending = true;
            timer.accept(this::send, 0);
        }
    }

    private synchronized boolean hasUnsent() {
        return !unsent.values().stream().allMatch(RefusalTable::isEmpty);
    }

    private void send() {
        timer.accept(this::pauseEnded, PAUSE_MILLIS);
        sessions().forEach((session, table) -> {
            if (!table.isEmpty() && session.isReady()) {
                session.reports().refusals(table.take(MAX_PER_FRAME));
            }
        });
    }

    private synchronized Map<NodeSession, RefusalTable> sessions() {
        unsent.keySet().removeIf(NodeSession::hasEnded);
        return SafeCopies.mapOf(unsent);
    }

    private synchronized void pauseEnded() {
        sending = false;
        startSending();
    }
}
