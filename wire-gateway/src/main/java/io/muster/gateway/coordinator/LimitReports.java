package io.muster.gateway.coordinator;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.muster.core.limit.ClientText;
import io.muster.core.limit.RefusalCause;
import io.muster.core.limit.ServiceLimit;
import io.muster.rpc.proto.Wire;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/** Counts by limit what this gateway's clients were refused, and reports that to every node for {@code muster doctor}. Thread-safe. */
public final class LimitReports {
    private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int KEPT_MINUTES = 10;
    private static final int CLOSE_PERCENT = 80;
    private static final int MAX_WHO_LENGTH = 150;
    private static final int MAX_MESSAGE_LENGTH = 350;

    private final LongSupplier nanoClock;

    /** What each node was sent last. */
    private final Map<NodeSession, Optional<Wire.Limits>> sent = new ConcurrentHashMap<>();

    @GuardedBy("this")
    private final Map<String, Run> runs = new HashMap<>();

    /** How much of a limit is in use now. */
    public record Level(ServiceLimit limit, long used, long max) {}

    /** Refusals with less than a minute between them. */
    private record Run(long count, long firstNanos, long lastNanos, String lastRefusal) {
        Run followedBy(Run next) {
            return next.lastNanos - lastNanos < MINUTE_NANOS
                    ? new Run(count + 1, firstNanos, next.lastNanos, next.lastRefusal)
                    : next;
        }
    }

    public LimitReports(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * Counts a refusal.
     *
     * @param message may be empty
     */
    public synchronized void add(RefusalCause limit, String who, String message) {

        long now = nanoClock.getAsLong();
        String text = ClientText.truncate(who, MAX_WHO_LENGTH)
                + (message.isEmpty() ? "" : ": " + ClientText.truncate(message, MAX_MESSAGE_LENGTH));
        runs.merge(limit.name(), new Run(1, now, now, text), Run::followedBy);
    }

    /** Counts an error about a group, if a limit caused it. */
    void onError(String groupId, RefusalCause cause, String message) {
        if (cause.isLimit()) {
            add(cause, "group " + groupId, message);
        }
    }

    void onOpened(NodeSession session) {
        sent.keySet().removeIf(NodeSession::hasEnded);
        sent.put(session, Optional.empty());
    }

    /** Sends the refusals and these levels to the nodes that do not have them yet. One thread must call it periodically. */
    public void report(List<Level> levels) {
        Wire.Limits uses = uses(levels);
        sent.forEach((session, last) -> {
            if (!last.equals(Optional.of(uses)) && !session.hasEnded() && session.isReady()) {
                sent.replace(session, Optional.of(uses));
                session.reports().limits(uses);
            }
        });
    }

    private synchronized Wire.Limits uses(List<Level> levels) {
        runs.values().removeIf(run -> minutesSince(run.lastNanos()) >= KEPT_MINUTES);
        Map<String, Wire.Limits.Use> uses = new TreeMap<>();
        runs.keySet().forEach(limit -> uses.put(limit, use(limit, 0, 0)));
        for (Level level : levels) {
            if (100 * level.used() / level.max() >= CLOSE_PERCENT) {
                uses.put(level.limit().name(), use(level.limit().name(), level.used(), level.max()));
            }
        }
        return Wire.Limits.newBuilder().addAllUses(uses.values()).build();
    }

    /** Times are whole minutes before the report, so that they need no common clock, and the report seldom changes. */
    private synchronized Wire.Limits.Use use(String limit, long used, long max) {
        Wire.Limits.Use.Builder use =
                Wire.Limits.Use.newBuilder().setLimit(limit).setUsed(used).setMax(max);
        Run run = runs.get(limit);
        if (run != null) {
            use.setRefusals(run.count())
                    .setFirstMinutesAgo(minutesSince(run.firstNanos()))
                    .setLastMinutesAgo(minutesSince(run.lastNanos()))
                    .setLastRefusal(run.lastRefusal());
        }
        return use.build();
    }

    private int minutesSince(long nanos) {
        return (int) ((nanoClock.getAsLong() - nanos) / MINUTE_NANOS);
    }
}
