package io.muster.gateway.kafka.order;

import io.muster.core.collection.SafeCopies;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a request that determine its order on the connection.
 *
 * @param groups the groups that it affects; empty for all groups
 * @param memberId of heartbeats only; empty if none
 * @param instanceId of heartbeats only; empty if none
 * @param forwarded whether the request is expected to be forwarded unchanged; upstream orders such requests itself
 */
public record OrderingKey(Kind kind, Set<String> groups, String memberId, String instanceId, boolean forwarded) {
    /** A request that may take effect at any time. Only its reply is ordered. */
    public static final OrderingKey NONE = new OrderingKey(Kind.NONE, Set.of(), "", "", true);

    /** What a request does to its groups. */
    public enum Kind {
        /** Nothing. */
        NONE,
        /** A keep-alive. */
        KEEP_ALIVE,
        /** A heartbeat that joins. */
        JOIN,
        /** A heartbeat that joins a group that may not exist yet. */
        FOUNDING_JOIN,
        /** A heartbeat that says what its member owns. */
        ACKNOWLEDGEMENT,
        /** A heartbeat by which its member leaves. */
        LEAVE,
        COMMIT,
        TRANSACTIONAL_COMMIT,
        /** Reads offsets or members. */
        READ,
        /** Reads whole groups or their list. The answer may be large, so a connection gets one at a time, as from a broker. */
        DESCRIBE,
        /** Any other change: removes members, or changes offsets, configs or the group's existence. */
        WRITE,
        /** JoinGroup and SyncGroup of the classic protocol. */
        CLASSIC,
        CLASSIC_HEARTBEAT,
        /** Adds partitions or a group to a transaction. */
        TRANSACTION_PART,
        /** Ends a transaction, whatever groups it has offsets of. */
        TRANSACTION_END
    }

    public OrderingKey {
        groups = SafeCopies.setOf(groups);
    }

    /** A request that is not a modern heartbeat, about one group. */
    public static OrderingKey of(Kind kind, String groupId, boolean forwarded) {
        return new OrderingKey(kind, Set.of(groupId), "", "", forwarded);
    }

    /** A request that is not a modern heartbeat; about none if there are no groups. */
    public static OrderingKey of(Kind kind, Collection<String> groupIds, boolean forwarded) {
        return groupIds.isEmpty() ? NONE : new OrderingKey(kind, new HashSet<>(groupIds), "", "", forwarded);
    }

    public static OrderingKey ofAllGroups(Kind kind, boolean forwarded) {
        return new OrderingKey(kind, Set.of(), "", "", forwarded);
    }

    /**
     * A heartbeat of a consumer or streams group.
     *
     * @param instanceId null if none
     * @param memberEpoch as in the request: 0 joins, a negative one leaves
     * @param listsOwned whether it lists the member's owned partitions or tasks, even an empty list
     */
    public static OrderingKey heartbeat(
            String groupId, String memberId, @Nullable String instanceId, int memberEpoch, boolean listsOwned) {
        return new OrderingKey(
                kindOf(memberEpoch, listsOwned),
                Set.of(groupId),
                memberId,
                instanceId == null ? "" : instanceId,
                false);
    }

    private static Kind kindOf(int memberEpoch, boolean listsOwned) {
        if (memberEpoch < 0) {
            return Kind.LEAVE;
        }
        if (memberEpoch == 0) {
            return Kind.JOIN;
        }
        return listsOwned ? Kind.ACKNOWLEDGEMENT : Kind.KEEP_ALIVE;
    }

    /** The same heartbeat of a group that may not exist yet. */
    public OrderingKey ofAbsentGroup() {
        return kind == Kind.JOIN ? new OrderingKey(Kind.FOUNDING_JOIN, groups, memberId, instanceId, forwarded) : this;
    }

    /** How far an earlier request on the connection must progress before this one starts. */
    Wait waitFor(OrderingKey earlier) {
        if (!sharesGroupWith(earlier)) {
            return Wait.NOT;
        }
        return switch (kind) {
            case NONE -> Wait.NOT;
            case KEEP_ALIVE -> Wait.untilDoneIf(earlier.isHeartbeat() && isAnsweredOtherwiseAfter(earlier));
            case JOIN, FOUNDING_JOIN ->
                Wait.untilDoneIf(earlier.isHeartbeat() ? sharesMemberWith(earlier) : !earlier.isOfTransaction());
            case ACKNOWLEDGEMENT, LEAVE ->
                Wait.untilDoneIf(
                        earlier.isHeartbeat() ? isAnsweredOtherwiseAfter(earlier) : !earlier.isOfTransaction());
            case COMMIT -> commitWaitsFor(earlier);
            case TRANSACTIONAL_COMMIT ->
                earlier.kind == Kind.TRANSACTION_END ? Wait.UNTIL_BEGUN : commitWaitsFor(earlier);
            case READ -> Wait.untilDoneIf(!earlier.isOfTransaction() && (forwarded || earlier.kind != kind));
            case DESCRIBE, WRITE, CLASSIC, CLASSIC_HEARTBEAT -> Wait.untilDoneIf(!earlier.isOfTransaction());
            case TRANSACTION_PART -> earlier.kind == Kind.TRANSACTION_END ? Wait.UNTIL_BEGUN : Wait.NOT;
            case TRANSACTION_END -> Wait.untilDoneIf(earlier.kind == Kind.TRANSACTIONAL_COMMIT);
        };
    }

    private Wait commitWaitsFor(OrderingKey earlier) {
        return earlier.isCommit() && !forwarded ? Wait.UNTIL_BEGUN : Wait.untilDoneIf(!earlier.isOfTransaction());
    }

    /** Whether the answer depends on an earlier heartbeat that may create the group. */
    private boolean isAnsweredOtherwiseAfter(OrderingKey earlier) {
        return sharesMemberWith(earlier) || earlier.kind == Kind.FOUNDING_JOIN;
    }

    /** How long a request waits for an earlier one. */
    enum Wait {
        NOT,
        UNTIL_BEGUN,
        UNTIL_DONE;

        private static Wait untilDoneIf(boolean needed) {
            return needed ? UNTIL_DONE : NOT;
        }
    }

    /** Whether this heartbeat renews a session, which would expire if it waited too long. */
    boolean keepsMemberAlive() {
        return kind == Kind.CLASSIC_HEARTBEAT || (isHeartbeat() && kind != Kind.LEAVE);
    }

    /** Whether the request may change its groups or their members, and so the coordinator's verdict on a later commit. */
    public boolean mayChangeGroups() {
        return (isHeartbeat() && kind != Kind.KEEP_ALIVE) || kind == Kind.WRITE || kind == Kind.CLASSIC;
    }

    private boolean isOfTransaction() {
        return kind == Kind.TRANSACTION_PART || kind == Kind.TRANSACTION_END;
    }

    private boolean isHeartbeat() {
        return kind == Kind.KEEP_ALIVE
                || kind == Kind.JOIN
                || kind == Kind.FOUNDING_JOIN
                || kind == Kind.ACKNOWLEDGEMENT
                || kind == Kind.LEAVE;
    }

    private boolean isCommit() {
        return kind == Kind.COMMIT || kind == Kind.TRANSACTIONAL_COMMIT;
    }

    /** A Bloom filter of the groups: requests that share no bit share no group. */
    long groupBits() {
        long bits = groups.isEmpty() ? ~0L : 0;
        for (String groupId : groups) {
            bits |= 1L << Math.floorMod(groupId.hashCode(), Long.SIZE);
        }
        return bits;
    }

    private boolean sharesGroupWith(OrderingKey other) {
        return groups.isEmpty() || other.groups.isEmpty() || !Collections.disjoint(groups, other.groups);
    }

    private boolean sharesMemberWith(OrderingKey other) {
        return isSame(memberId, other.memberId) || isSame(instanceId, other.instanceId);
    }

    private static boolean isSame(String id, String other) {
        return !id.isEmpty() && id.equals(other);
    }
}
