package io.muster.gateway.kafka;

import io.muster.core.message.GroupCommand;
import java.util.Optional;

/**
 * The member whose heartbeat a connection carried last, so that the coordinator can be told when the client closes it (ADR 4). Kafka's
 * clients have one member per connection. Confined to the connection's thread.
 */
public final class ConnectedMember {
    private final ListedTasks listedTasks = new ListedTasks();
    private final HeartbeatDeliveries deliveries = new HeartbeatDeliveries();
    private String groupId = "";

    /** Empty if there is none. */
    private String memberId = "";

    private int joins;

    /** A join is on its way to the coordinator. */
    public void onJoin() {
        joins++;
    }

    /** How many joins this connection has begun. */
    public int joins() {
        return joins;
    }

    /** The coordinator has accepted a heartbeat of a member that stays in the group. */
    public void onHeartbeat(String group, String member) {
        groupId = group;
        memberId = member;
    }

    public boolean isPresent() {
        return !memberId.isEmpty();
    }

    public boolean is(String group, String member) {
        return isPresent() && groupId.equals(group) && memberId.equals(member);
    }

    /** What a Streams member has said about its tasks on this connection. */
    public ListedTasks listedTasks() {
        return listedTasks;
    }

    public HeartbeatDeliveries deliveries() {
        return deliveries;
    }

    /** A member that has left needs no report. */
    public void onLeave(String member) {
        if (memberId.equals(member)) {
            memberId = "";
        }
    }

    /** The client was told to find its coordinator again. A live one may hang up for that, and then wait at a gateway that hangs. */
    public void onCoordinatorError() {
        memberId = "";
    }

    /** The report for the coordinator, once. */
    public Optional<GroupCommand.ConnectionClosed> takeReport() {
        String member = memberId;
        memberId = "";
        return member.isEmpty() ? Optional.empty() : Optional.of(new GroupCommand.ConnectionClosed(groupId, member));
    }
}
