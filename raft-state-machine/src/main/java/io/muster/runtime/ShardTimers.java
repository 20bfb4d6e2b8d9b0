package io.muster.runtime;

import io.muster.core.TimerKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Predicate;

/**
 * The armed timers of a shard. Arming again to a later time costs no queue operation, since that is what every heartbeat does to
 * a session. Timers of one instant fire in the order in which they were first armed. Confined to the shard's thread.
 */
final class ShardTimers {
    /** A keep-alive waits for the decisions on at most this many timers. */
    static final int MOST_AT_ONCE = 100;

    /** One armed timer. */
    static final class Armed {
        private final TimerId id;
        private final int epoch;
        private final long delayMillis;
        private final long order;
        private long dueMillis;
        private boolean cancelled;
        /** Its sort key in the queue; at or before {@link #dueMillis}. */
        private long queuedMillis;

        Armed(TimerId id, int epoch, long delayMillis, long order, long dueMillis) {
            this.id = id;
            this.epoch = epoch;
            this.delayMillis = delayMillis;
            this.order = order;
            this.dueMillis = dueMillis;
        }

        /** Gives the timer its full delay again; false if it has fired, or has been cancelled or replaced. */
        boolean restart(long nowMillis) {
            dueMillis = nowMillis + delayMillis;
            return !cancelled;
        }

        /** The first time after this one at which the timer needs a decision, unless it is restarted. */
        private long nextStopMillis(long afterMillis) {
            if (id.key().kind() == TimerKey.Kind.SESSION) {
                for (int thirdsLeft = 2; thirdsLeft > 0; thirdsLeft--) {
                    long stopMillis = dueMillis - thirdsLeft * delayMillis / 3;
                    if (stopMillis > afterMillis) {
                        return stopMillis;
                    }
                }
            }
            return dueMillis;
        }

        private long firstStopMillis() {
            return nextStopMillis(Long.MIN_VALUE);
        }
    }

    /**
     * A timer that needs a decision.
     *
     * @param leftMillis 0 if it has fired; above 0 for a session that has run down by another third
     */
    record Due(TimerId id, int epoch, long leftMillis) {}

    private final Map<String, Map<TimerKey, Armed>> armed = new HashMap<>();
    private final PriorityQueue<Armed> queue = new PriorityQueue<>(
            Comparator.<Armed>comparingLong(timer -> timer.queuedMillis).thenComparingLong(timer -> timer.order));

    /** Due timers of busy groups, by group id. They stay out of the queue, which every heartbeat looks at. */
    private final Map<String, List<Armed>> held = new HashMap<>();

    private long lastOrder;

    /** Arms a timer, or arms it again. */
    void arm(TimerId id, long nowMillis, long delayMillis, int epoch) {
        long due = nowMillis + delayMillis;
        Map<TimerKey, Armed> ofGroup = armed.computeIfAbsent(id.groupId(), groupId -> new HashMap<>());
        Armed current = ofGroup.get(id.key());
        if (current != null && current.epoch == epoch && current.delayMillis == delayMillis) {
            current.dueMillis = due;
            return;
        }
        if (current != null) {
            current.cancelled = true;
        }
        Armed timer = new Armed(id, epoch, delayMillis, ++lastOrder, due);
        ofGroup.put(id.key(), timer);
        enqueue(timer, nowMillis);
    }

    Optional<Armed> find(TimerId id) {
        return Optional.ofNullable(armed.get(id.groupId())).map(ofGroup -> ofGroup.get(id.key()));
    }

    void cancel(TimerId id) {
        Map<TimerKey, Armed> ofGroup = armed.get(id.groupId());
        Armed timer = ofGroup == null ? null : ofGroup.remove(id.key());
        if (timer != null) {
            timer.cancelled = true;
        }
        if (ofGroup != null && ofGroup.isEmpty()) {
            armed.remove(id.groupId());
        }
    }

    /** Cancels all timers of a group. */
    void cancelAll(String groupId) {
        Map<TimerKey, Armed> ofGroup = armed.remove(groupId);
        if (ofGroup != null) {
            ofGroup.values().forEach(timer -> timer.cancelled = true);
        }
    }

    /** Takes out up to {@link #MOST_AT_ONCE} due timers. Those of busy groups are held until {@link #resume}. */
    List<Due> takeDue(long nowMillis, Predicate<String> busy) {
        List<Due> due = new ArrayList<>();
        while (due.size() < MOST_AT_ONCE && nextMillis() <= nowMillis) {
            Armed timer = queue.remove();
            if (timer.cancelled) {
                continue;
            }
            if (timer.firstStopMillis() > nowMillis) {
                enqueue(timer, nowMillis);
            } else if (busy.test(timer.id.groupId())) {
                held.computeIfAbsent(timer.id.groupId(), groupId -> new ArrayList<>())
                        .add(timer);
            } else if (timer.dueMillis > nowMillis) {
                enqueue(timer, nowMillis);
                due.add(new Due(timer.id, timer.epoch, timer.dueMillis - nowMillis));
            } else {
                cancel(timer.id);
                due.add(new Due(timer.id, timer.epoch, 0));
            }
        }
        return due;
    }

    /** Releases the held timers of groups that are no longer busy. */
    void resume(Predicate<String> busy) {
        if (!held.isEmpty()) {
            held.keySet().stream()
                    .filter(busy.negate())
                    .toList()
                    .forEach(groupId -> queue.addAll(held.remove(groupId)));
        }
    }

    private void enqueue(Armed timer, long nowMillis) {
        timer.queuedMillis = timer.nextStopMillis(nowMillis);
        queue.add(timer);
    }

    /** Gives every timer its full delay again, from now. */
    void restartAll(long nowMillis) {
        queue.clear();
        held.clear();
        armed.values()
                .forEach(ofGroup -> ofGroup.values().forEach(timer -> {
                    timer.dueMillis = nowMillis + timer.delayMillis;
                    enqueue(timer, nowMillis);
                }));
    }

    /** When to look again, monotonic milliseconds; {@link Long#MAX_VALUE} if nothing is armed. */
    long nextMillis() {
        return queue.isEmpty() ? Long.MAX_VALUE : queue.peek().queuedMillis;
    }

    void clear() {
        armed.clear();
        queue.clear();
        held.clear();
    }
}
