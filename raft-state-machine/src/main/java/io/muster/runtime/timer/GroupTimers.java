package io.muster.runtime.timer;

import io.muster.core.value.TimerChange;
import io.muster.core.value.TimerKey;
import io.muster.runtime.port.Clock;
import io.muster.runtime.port.TimerService;
import io.muster.support.ThreadOwner;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The timers of a shard's groups, on the leader's clock. After a pause of the machine or process, every timer restarts in full, because
 * no heartbeat could arrive. Confined to the shard's thread.
 */
public final class GroupTimers {
    private final TimerQueue timers;
    private final Clock clock;
    private final ThreadOwner owner = new ThreadOwner();
    private final PauseDetector pauseDetector;

    /** @param wakeUp makes the shard check its timers; called on any thread */
    public GroupTimers(Clock clock, TimerService service, GatewayLosses losses, Runnable wakeUp) {
        this.timers = new TimerQueue(losses);
        this.clock = clock;
        this.pauseDetector = new PauseDetector(clock, service, wakeUp);
    }

    /** Stops watching for pauses. */
    public void stop() {
        pauseDetector.stop();
    }

    /** See {@link TimerQueue#takeDue}. Must be called whenever a group is no longer busy. */
    public List<TimerQueue.Due> takeDue(Predicate<String> busy) {
        assert owner.isCurrent();
        timers.resume(busy);
        long now = clock.monotonicMillis();
        if (pauseDetector.isTickOverdue(now)) {
            return List.of();
        }
        if (pauseDetector.takePause()) {
            restartAll();
        }
        return timers.takeDue(now, busy);
    }

    /** See {@link TimerQueue#pauseSessions}. */
    public void pauseSessions(boolean paused) {
        timers.pauseSessions(paused);
    }

    /** See {@link TimerQueue#extendSessionsOf}. */
    public void extendSessionsOf(Predicate<String> groupIds) {
        timers.extendSessionsOf(groupIds);
    }

    /** See {@link TimerQueue#renewSessions}. */
    public void renewSessions(String groupId) {
        timers.renewSessions(groupId, clock.monotonicMillis());
    }

    /** Gives every timer its full delay again, after a time in which no heartbeat was accepted. */
    public void restartAll() {
        timers.restartAll(clock.monotonicMillis());
    }

    public void apply(String groupId, List<TimerChange> changes) {
        assert owner.isCurrent();
        long now = clock.monotonicMillis();
        for (TimerChange change : changes) {
            TimerId id = new TimerId(groupId, change.key());
            switch (change) {
                case TimerChange.Arm arm -> timers.arm(id, now, arm.delayMillis(), arm.epoch());
                case TimerChange.ArmUnlessArmed arm -> {
                    if (timers.find(id).isEmpty()) {
                        timers.arm(id, now, arm.delayMillis(), arm.epoch());
                    }
                }
                case TimerChange.Cancel _ -> timers.cancel(id);
            }
        }
    }

    /** Arms a timer for the earliest deadline of the group's waiting commands; {@link Long#MAX_VALUE} if none waits. */
    public void setWaitDeadline(String groupId, long deadlineMillis) {
        TimerId id = TimerId.waitDeadline(groupId);
        timers.cancel(id);
        if (deadlineMillis != Long.MAX_VALUE) {
            long now = clock.monotonicMillis();
            timers.arm(id, now, Math.max(0, deadlineMillis - now), 0);
        }
    }

    /** The session timer of a member whose heartbeat was just accepted. */
    public TimerQueue.Armed sessionOf(String groupId, String memberId) {
        return timers.find(TimerId.session(groupId, memberId)).orElseThrow();
    }

    /** Records an accepted heartbeat, if its member has a session. */
    public void recordHeartbeat(String groupId, String memberId, long atMillis) {
        timers.find(TimerId.session(groupId, memberId)).ifPresent(session -> session.recordHeartbeat(atMillis));
    }

    /** Renews a session for a heartbeat that a gateway has answered. Returns the session, or null if there is none. */
    public TimerQueue.@Nullable Armed onReportedHeartbeat(String groupId, String memberId, long atMillis) {
        TimerQueue.Armed session =
                timers.find(TimerId.session(groupId, memberId)).orElse(null);
        if (session != null) {
            session.onEarlierHeartbeat(atMillis);
        }
        return session;
    }

    /** By member id, in milliseconds since 1970. */
    public Map<String, Long> lastHeartbeats(String groupId) {
        return timers.lastHeartbeats(groupId, clock.wallMillis() - clock.monotonicMillis());
    }

    /** When the group's timers fire, in milliseconds since 1970. */
    public Map<TimerKey, Long> dueTimes(String groupId) {
        return timers.dueTimes(groupId, clock.wallMillis() - clock.monotonicMillis());
    }

    /** The number of members in the shard. */
    public int sessions() {
        return timers.sessions();
    }

    public boolean isArmed(String groupId, TimerKey key) {
        return timers.find(new TimerId(groupId, key)).isPresent();
    }

    public void cancelAll(String groupId) {
        timers.cancelAll(groupId);
    }

    /** When {@link #takeDue} should be called next; {@link Long#MAX_VALUE} if no timer is armed. */
    public long nextCheckMillis(long nowMillis) {
        return Math.max(
                timers.nextMillis(),
                nowMillis + (pauseDetector.isTickOverdue(nowMillis) ? PauseDetector.TICK_MILLIS : 1));
    }
}
