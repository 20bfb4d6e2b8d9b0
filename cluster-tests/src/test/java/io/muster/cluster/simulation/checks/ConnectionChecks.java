package io.muster.cluster.simulation.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.muster.cluster.simulation.machine.VirtualTime;
import io.muster.core.message.MemberHeartbeat;
import io.muster.core.message.Response;
import io.muster.core.message.StreamsHeartbeat;
import io.muster.core.value.GroupError;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A heartbeat must be refused once its member has been answered on a newer connection, except as ADR 4 lists. */
public final class ConnectionChecks {
    /** Connections that were opened within this time of each other have no order. */
    private static final int TOLERANCE_MILLIS = 500;

    /** A heartbeat that succeeded, and the term of the only leader when it arrived; 0 if there was no such. */
    private record Answered(long openedAt, long arrivedAt, long answeredAt, long term) {}

    private final VirtualTime time;
    private final GroupChecks groups;
    private final SessionChecks sessions;
    private final Map<String, Long> openedAt = new HashMap<>();

    /** By group and member id. */
    private final Map<List<String>, Answered> lastJoins = new HashMap<>();

    private final Map<List<String>, Answered> lastHeartbeats = new HashMap<>();
    private int refused;

    ConnectionChecks(VirtualTime time, GroupChecks groups, SessionChecks sessions) {
        this.time = time;
        this.groups = groups;
        this.sessions = sessions;
    }

    /** How many heartbeats were refused because their member had a newer connection. */
    int refused() {
        return refused;
    }

    public void onOpened(String connectionId) {
        openedAt.put(connectionId, time.now());
    }

    /** A heartbeat reaches a node. Returns what checks the response. */
    Consumer<Response> onArrival(MemberHeartbeat heartbeat, LongSupplier termOfOnlyLeader) {
        if (!heartbeat.connection().isKnown()) {
            return response -> {};
        }
        List<String> member = List.of(heartbeat.groupId(), heartbeat.memberId());
        long opened = openedAt.get(heartbeat.connection().id());
        long arrivedAt = time.now();
        long term = termOfOnlyLeader.getAsLong();
        Answered join = lastJoins.get(member);
        Answered any = lastHeartbeats.get(member);
        return response -> {
            if (response instanceof Response.Refused refusal) {
                refused += refusal.error() == GroupError.CONNECTION_SUPERSEDED ? 1 : 0;
                return;
            }
            if (response instanceof Response.StreamsHeartbeatResponse answer
                    && answer.memberEpoch() == StreamsHeartbeat.WAITING_EPOCH) {
                return; // No member was changed.
            }
            Answered now = new Answered(opened, arrivedAt, time.now(), term);
            boolean sameLeader =
                    any != null && any.term() == term && sessions.reloadedAt(heartbeat.groupId()) < any.arrivedAt();
            boolean superseded = supersedes(join, heartbeat, now) || (sameLeader && supersedes(any, heartbeat, now));
            assertThat(superseded && term != 0 && term == termOfOnlyLeader.getAsLong())
                    .as("a late heartbeat was carried out: %s as %s after %s and %s", heartbeat, now, join, any)
                    .isFalse();
            lastHeartbeats.put(member, now);
            if (heartbeat.joins()) {
                lastJoins.put(member, now);
            } else if (join != null && join.openedAt() > opened) {
                lastJoins.remove(member);
            }
        };
    }

    /** A delay behind the gateway makes a connection look younger. The log forgets a member's connections with the member. */
    private boolean supersedes(@Nullable Answered newer, MemberHeartbeat heartbeat, Answered late) {
        if (newer == null
                || newer.openedAt() <= late.openedAt() + TOLERANCE_MILLIS
                || newer.answeredAt() + TOLERANCE_MILLIS >= late.arrivedAt()) {
            return false;
        }
        long seemsOpenedAt = late.arrivedAt() - heartbeat.connection().ageMillis();
        boolean seemsAsNew = seemsOpenedAt >= newer.openedAt() - TOLERANCE_MILLIS
                && seemsOpenedAt <= newer.answeredAt() + TOLERANCE_MILLIS;
        return !seemsAsNew
                && !groups.wasRemovedBetween(
                        heartbeat.groupId(),
                        heartbeat.memberId(),
                        newer.arrivedAt(),
                        heartbeat.leaves() ? late.arrivedAt() - 1 : late.answeredAt());
    }
}
