package io.muster.core.message;

import io.muster.core.value.GroupType;
import io.muster.core.value.steering.OffsetMove;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What a gateway asks of a group of any type, apart from heartbeats and offset requests. Operators send some of these too. */
public sealed interface GroupCommand extends Command {
    /** Describes the group if it is of this type; answered with {@link GroupDescription}. */
    record Describe(String groupId, GroupType type) implements GroupCommand {}

    /** Deletes an empty group; NON_EMPTY_GROUP otherwise. The claim leaves first. */
    record Delete(String groupId) implements GroupCommand {}

    /**
     * Gives the group back to the brokers: the claim leaves and Muster forgets the group. Refused while it has members, unless all are classic: then the
     * answer says that their downgrade has begun.
     */
    record Release(String groupId) implements GroupCommand {}

    /**
     * Removes members, for LeaveGroup on a consumer group or for an operator. Answered with one result per member.
     *
     * @param byOperator whether an operator asked; operators can remove members of any group type
     * @param pollTimedOut whether the member gives {@code max.poll.interval.ms} as its reason to leave (KIP-800)
     */
    record RemoveMembers(
            String groupId,
            List<MemberKey> members,
            boolean byOperator,
            boolean pollTimedOut,
            MemberRequest.Connection connection)
            implements GroupCommand, MemberRequest {
        public RemoveMembers {
            members = List.copyOf(members);
        }

        public RemoveMembers(String groupId, List<MemberKey> members, boolean byOperator) {
            this(groupId, members, byOperator, false, Connection.UNKNOWN);
        }

        @Override
        public RemoveMembers withConnection(Connection current) {
            return new RemoveMembers(groupId, members, byOperator, pollTimedOut, current);
        }
    }

    /**
     * Expires a member's session within two heartbeat intervals unless it sends a heartbeat. This stands in for a possibly lost leave
     * when the member may have rejoined since. Answered with UNKNOWN_MEMBER_ID if there is no such member.
     */
    record ShortenSession(String groupId, String memberId, MemberRequest.Connection connection)
            implements GroupCommand, MemberRequest {
        public ShortenSession(String groupId, String memberId) {
            this(groupId, memberId, Connection.UNKNOWN);
        }

        @Override
        public ShortenSession withConnection(Connection current) {
            return new ShortenSession(groupId, memberId, current);
        }
    }

    /**
     * A healthy gateway reports that the client's side has closed the connection of a member's heartbeats (ADR 4). The member may be dead,
     * or about to reconnect. Of classic members, only a leader is reported, and only right after its SyncGroup. Answered with
     * {@link Response.Done}, also if there is no such member.
     */
    record ConnectionClosed(String groupId, String memberId, MemberRequest.Connection connection)
            implements GroupCommand, MemberRequest {
        public ConnectionClosed(String groupId, String memberId) {
            this(groupId, memberId, Connection.UNKNOWN);
        }

        @Override
        public ConnectionClosed withConnection(Connection current) {
            return new ConnectionClosed(groupId, memberId, current);
        }
    }

    /**
     * A gateway is about to tell a client that the group has no coordinator, so its members may send no heartbeat (ADR 11). All their sessions
     * begin anew.
     */
    record RenewSessions(String groupId) implements GroupCommand {}

    /**
     * The brokers have stored a tool's commit, which the history is to show. The group need not be Muster's.
     *
     * @param unlisted how many more partitions have moved
     */
    record OffsetsReset(String groupId, String setBy, List<OffsetMove> moves, int unlisted) implements GroupCommand {
        public OffsetsReset {
            moves = List.copyOf(moves);
        }
    }

    /** A member by its id, its instance id, or both; an empty string stands for "not given". */
    record MemberKey(String memberId, String instanceId) implements Comparable<MemberKey> {
        @Override
        public int compareTo(MemberKey other) {
            int order = memberId.compareTo(other.memberId);
            return order == 0 ? instanceId.compareTo(other.instanceId) : order;
        }
    }

    /** Sets (value present) or removes (empty) group configs; outlives the group. */
    record AlterConfigs(String groupId, SortedMap<String, Optional<String>> changes, boolean validateOnly)
            implements GroupCommand {}

    /** Answered with the group's own configs, {@link Response.Configs}. */
    record DescribeConfigs(String groupId) implements GroupCommand {}

    /**
     * A gateway passes the heartbeats of a classic group to the brokers, so the leader should adopt the group if its configs ask for that
     * (ADR 34). Answered like {@link DescribeConfigs}, for which a gateway of 0.7.0 sends the same bytes.
     */
    record TryAdoption(String groupId) implements GroupCommand {}
}
