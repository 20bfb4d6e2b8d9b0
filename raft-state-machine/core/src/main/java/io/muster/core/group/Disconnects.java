package io.muster.core.group;

import io.muster.core.message.Arrival;
import io.muster.core.message.GroupCommand.ConnectionClosed;
import io.muster.core.message.InternalCommand.TimerFired;
import io.muster.core.state.Group;
import io.muster.core.state.GroupConfigs;
import io.muster.core.state.GroupDraft;
import io.muster.core.state.GroupMember;
import io.muster.core.state.HistoryMessages;
import io.muster.core.state.KnownConnections;
import io.muster.core.state.KnownConnections.Grace;
import io.muster.core.state.KnownConnections.Newest;
import io.muster.core.state.LeaderMemory;
import io.muster.core.state.MemberConnections;
import io.muster.core.value.CoordinatorConfig;
import io.muster.core.value.GroupType;
import io.muster.core.value.TimerKey;
import io.muster.core.value.history.HistoryDetail;
import io.muster.core.value.history.HistoryEntry.Reason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Removes a member whose client has closed its connection and not come back within the group's grace time (ADR 4). One timer serves the
 * whole group, and the sessions run beside it as always.
 */
public final class Disconnects {
    private static final TimerKey TIMER = new TimerKey(TimerKey.Kind.DISCONNECTS, "");

    /** Kafka's clients wait up to a second before they reconnect, and as long before they repeat a request. */
    private static final int RECONNECT_MILLIS = 2_000;

    /** A timer that is later shows that the leader stood still, so heartbeats may not have reached it. */
    private static final int MAX_LATE_MILLIS = 1_000;

    /** A check looks at every member. */
    private static final int MIN_CHECK_INTERVAL_MILLIS = 250;

    private Disconnects() {}

    /**
     * A member whose connection is closed. Times are the leader's monotonic milliseconds.
     *
     * @param removalAtMillis the end of its grace time; empty if the group has none, or if no other member is connected
     */
    public record Disconnected(GroupMember member, long closedAtMillis, OptionalLong removalAtMillis) {}

    /** The interval that members are told. A client that reconnects keeps to it, so it must fit into the grace time. */
    public static int heartbeatIntervalMillis(GroupDraft draft) {
        return heartbeatIntervalMillis(
                draft.group(), typeOf(draft), draft.context().config());
    }

    public static int heartbeatIntervalMillis(Group group, GroupType type, CoordinatorConfig config) {
        int intervalMillis = GroupConfigs.effective(group, GroupConfigs.heartbeatInterval(type), config);
        int graceMillis = GroupConfigs.effective(group, GroupConfigs.disconnectGrace(type), config);
        return graceMillis == 0 ? intervalMillis : Math.min(intervalMillis, graceMillis - RECONNECT_MILLIS);
    }

    public static boolean shortensHeartbeatInterval(GroupDraft draft) {
        return heartbeatIntervalMillis(draft) < draft.config(GroupConfigs.heartbeatInterval(typeOf(draft)));
    }

    /** How long a live client may take from closing its connection to its next heartbeat. */
    static long returnMillis(GroupDraft draft) {
        return (long) heartbeatIntervalMillis(draft) + RECONNECT_MILLIS;
    }

    /** When a member's time to come back begins. */
    static long countsFromMillis(LeaderMemory memory, long closedAtMillis) {
        return Math.max(closedAtMillis, memory.connections().grace().notBeforeMillis());
    }

    /** @return whether the member is disconnected now, and was not before */
    public static boolean onClosed(GroupDraft draft, ConnectionClosed closed, long arrivedAtMillis) {
        boolean isNews = MemberConnections.markClosed(draft, closed, arrivedAtMillis);
        if (isNews
                && graceMillis(draft) > 0
                && !draft.clock().isBefore(graceOf(draft).checkAtMillis())) {
            checkIn(draft, graceMillis(draft));
        }
        return isNews;
    }

    /** Members keep a longer interval until their next heartbeat, so they get the difference on top. */
    public static void onConfigsChanged(GroupDraft draft) {
        if (draft.group().typed().isEmpty()) {
            return;
        }
        int beforeMillis = heartbeatIntervalMillis(
                draft.before(), typeOf(draft), draft.context().config());
        int shorterByMillis = beforeMillis - heartbeatIntervalMillis(draft);
        if (shorterByMillis > 0) {
            remember(draft, graceOf(draft).notBefore(draft.clock().nowMillis() + shorterByMillis));
        }
        if (graceMillis(draft) > 0) {
            checkIn(draft, graceMillis(draft));
        }
    }

    /**
     * The members whose connections are closed, ordered by id. A grace time runs only while another member is connected. Otherwise nobody
     * could take the partitions, and the fault may be in front of all members, as with a load balancer that restarts. Costs O(members).
     *
     * @param graceMillis 0 if the group has no grace time
     */
    public static List<Disconnected> of(Group group, LeaderMemory memory, int graceMillis) {
        KnownConnections connections = memory.connections();
        List<GroupMember> closed = new ArrayList<>();
        long connectedSinceMillis = Long.MAX_VALUE;
        for (GroupMember member : group.typed().members().all()) {
            Optional<Newest> connection = connections.ofHeartbeats(member.id());
            if (connection.isEmpty() || member.hasLeftTemporarily()) {
                continue;
            }
            if (connection.get().isClosed()) {
                closed.add(member);
            } else {
                connectedSinceMillis =
                        Math.min(connectedSinceMillis, connection.get().firstUsedAtMillis());
            }
        }
        boolean runs = graceMillis > 0 && connectedSinceMillis != Long.MAX_VALUE;
        List<Disconnected> disconnected = new ArrayList<>();
        for (GroupMember member : closed) {
            long closedAtMillis =
                    connections.ofHeartbeats(member.id()).orElseThrow().closedAtMillis();
            long fromMillis = Math.max(countsFromMillis(memory, closedAtMillis), connectedSinceMillis);
            disconnected.add(new Disconnected(
                    member, closedAtMillis, runs ? OptionalLong.of(fromMillis + graceMillis) : OptionalLong.empty()));
        }
        return disconnected;
    }

    /** Removes the members whose grace time is over. The decision's heartbeats have ended their members' marks by now. */
    static void expireIfDue(GroupDraft draft, MemberRemoval removal, Collection<Arrival> accepted) {
        if (accepted.stream().noneMatch(Disconnects::isTimer) || draft.supersedes(TIMER) || graceMillis(draft) == 0) {
            return;
        }
        int graceMillis = graceMillis(draft);
        long nowMillis = draft.clock().nowMillis();
        if (nowMillis > graceOf(draft).checkAtMillis() + MAX_LATE_MILLIS) {
            remember(draft, graceOf(draft).notBefore(nowMillis));
        }
        List<GroupMember> overdue = new ArrayList<>();
        long nextMillis = Long.MAX_VALUE;
        for (Disconnected each : of(draft.group(), draft.memory(), graceMillis)) {
            long leftMillis = each.removalAtMillis().orElse(nowMillis + graceMillis) - nowMillis;
            if (leftMillis <= 0) {
                overdue.add(each.member());
            } else {
                nextMillis = Math.min(nextMillis, leftMillis);
            }
        }
        remove(draft, removal, overdue, HistoryMessages.ofDisconnect(graceMillis));
        if (nextMillis != Long.MAX_VALUE) {
            checkIn(draft, Math.max(nextMillis, MIN_CHECK_INTERVAL_MILLIS));
        }
    }

    private static void remove(
            GroupDraft draft, MemberRemoval removal, List<GroupMember> members, HistoryDetail detail) {
        if (members.size() > MemberRemoval.MAX_SINGLE_EXPIRIES) {
            removal.remove(draft, members, Reason.SESSION_EXPIRED, detail);
        } else {
            members.forEach(member -> removal.remove(draft, List.of(member), Reason.SESSION_EXPIRED, detail));
        }
    }

    private static boolean isTimer(Arrival arrival) {
        return arrival.command() instanceof TimerFired fired && fired.timer().equals(TIMER);
    }

    private static void checkIn(GroupDraft draft, long delayMillis) {
        draft.arm(TIMER, delayMillis, 0);
        remember(draft, graceOf(draft).checkAt(draft.clock().nowMillis() + delayMillis));
    }

    private static Grace graceOf(GroupDraft draft) {
        return draft.memory().connections().grace();
    }

    private static void remember(GroupDraft draft, Grace next) {
        draft.remember(
                draft.memory().withConnections(draft.memory().connections().withGrace(next)));
    }

    private static int graceMillis(GroupDraft draft) {
        return draft.config(GroupConfigs.disconnectGrace(typeOf(draft)));
    }

    private static GroupType typeOf(GroupDraft draft) {
        return draft.group().typed().type().orElseThrow();
    }
}
