package io.muster.core.message;

import io.muster.core.value.ConstraintRequest;
import io.muster.core.value.GroupType;
import io.muster.core.value.MemberSelector;
import io.muster.core.value.PartitionScope;
import io.muster.core.value.SeekRequest;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Requests from clients and operators other than heartbeats and offset requests. */
public sealed interface GroupCommand extends Command {
    /** One method per kind, so that an unhandled kind is a compile error. */
    interface Handler<T> {
        T on(Describe command);

        T on(Inspect command);

        T on(History command);

        T on(Delete command);

        T on(Release command);

        T on(RemoveMembers command);

        T on(ShortenSession command);

        T on(ConnectionClosed command);

        T on(AlterConfigs command);

        T on(DescribeConfigs command);

        T on(Freeze command);

        T on(Thaw command);

        T on(Pause command);

        T on(Resume command);

        T on(Drain command);

        T on(Undrain command);

        T on(StartSeek command);

        T on(ControlSeek command);
    }

    /** Calls the handler's method for this command. */
    <T> T accept(Handler<T> handler);

    @Override
    default <T> T accept(Command.Handler<T> handler) {
        return handler.on(this);
    }

    /** Describes the group if it is of this type; answered with {@link GroupDescription}. */
    record Describe(String groupId, GroupType type) implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /** Describes the group whatever its type is, claim and history included, for operators. */
    record Inspect(String groupId) implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /** Asks why the group rebalanced, even after its deletion; answered with {@link Response.GroupHistory}. */
    record History(String groupId) implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /** Deletes an empty group; NON_EMPTY_GROUP otherwise. The claim leaves first. */
    record Delete(String groupId) implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /**
     * Gives the group back to the brokers: the claim leaves and Muster forgets the group. Refused while it has members, unless all are classic: then the
     * answer says that their downgrade has begun.
     */
    record Release(String groupId) implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /**
     * Removes members, for LeaveGroup on a consumer group or for an operator. Answered with one result per member.
     *
     * @param byOperator whether an operator asked; operators can remove members of any group type
     */
    record RemoveMembers(
            String groupId, List<MemberKey> members, boolean byOperator, MemberRequest.Connection connection)
            implements GroupCommand, MemberRequest {
        public RemoveMembers {
            members = List.copyOf(members);
        }

        public RemoveMembers(String groupId, List<MemberKey> members, boolean byOperator) {
            this(groupId, members, byOperator, Connection.UNKNOWN);
        }

        @Override
        public RemoveMembers withConnection(Connection current) {
            return new RemoveMembers(groupId, members, byOperator, current);
        }

        @Override
        public <T> T accept(GroupCommand.Handler<T> handler) {
            return handler.on(this);
        }
    }

    /**
     * Expires a member's session within two heartbeat intervals unless it sends a heartbeat. This is how a possibly lost leave is
     * retried, because the member may have rejoined since. Answered with UNKNOWN_MEMBER_ID if there is no such member.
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

        @Override
        public <T> T accept(GroupCommand.Handler<T> handler) {
            return handler.on(this);
        }
    }

    /**
     * A healthy gateway reports that the client's side has closed the connection of a member's heartbeats (ADR 4). The member may be dead,
     * or about to reconnect. Answered with {@link Response.Done}, also if there is no such member.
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

        @Override
        public <T> T accept(GroupCommand.Handler<T> handler) {
            return handler.on(this);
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
            implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /** Answered with the group's own configs, {@link Response.Configs}. */
    record DescribeConfigs(String groupId) implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /**
     * Keeps joins and leaves from moving anything between the other members, or renews that. Refused for a group without members.
     *
     * @param durationMillis 1 to {@code FreezeState.MAX_MILLIS}
     * @param keepsLost whether the assignments of members that time out are kept too
     * @param note for the history; may be empty
     */
    record Freeze(String groupId, int durationMillis, boolean keepsLost, String note) implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /** Keeps partitions, or the tasks that read them, out of the target. It replaces a pause of the same scope. */
    record Pause(String groupId, PartitionScope scope, ConstraintRequest request) implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /** Takes partitions out of all pauses but that of a seek. Does nothing if none of them is paused. */
    record Resume(String groupId, PartitionScope scope, String setBy) implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /** Moves the work of some members to the others; UNKNOWN_MEMBER_ID if the selector finds none. */
    record Drain(String groupId, MemberSelector members, ConstraintRequest request) implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /** Lets drained members have work again; all of them if the selector is empty. */
    record Undrain(String groupId, MemberSelector members, String setBy) implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /** Ends a freeze with one rebalance. Does nothing to a group that is not frozen. */
    record Thaw(String groupId) implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /** Begins to set committed offsets. The answer does not wait for the end. */
    record StartSeek(String groupId, SeekRequest request) implements GroupCommand {
        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }

    /** Changes the course of the group's latest seek, which must have this id. */
    record ControlSeek(String groupId, String seekId, Action action, String setBy) implements GroupCommand {
        /** What the operator wants. */
        public enum Action {
            FORCE,
            CANCEL
        }

        @Override
        public <T> T accept(Handler<T> handler) {
            return handler.on(this);
        }
    }
}
