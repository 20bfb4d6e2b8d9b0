package io.muster.core.message;

import io.muster.core.value.GroupType;
import io.muster.core.value.member.ClientInfo;
import org.jspecify.annotations.Nullable;

/** A heartbeat for any group type. A null field has not changed since the last heartbeat. */
public sealed interface MemberHeartbeat extends MemberRequest permits ConsumerHeartbeat, StreamsHeartbeat {
    /** Member epoch of a request that joins. */
    int JOIN_EPOCH = 0;

    /** Member epoch of a request that leaves. */
    int LEAVE_EPOCH = -1;

    /** Member epoch of a static member that leaves for a while. */
    int TEMPORARY_LEAVE_EPOCH = -2;

    /**
     * The heartbeat fields common to all group types.
     *
     * @param memberId empty if the coordinator is to generate it
     * @param memberEpoch 0 joins, -1 leaves, -2 leaves for a while (static members)
     * @param rebalanceTimeoutMillis milliseconds, -1 if unchanged
     * @param apiVersion version of the request, 0 or 1
     * @param principal as in {@code User:alice}; empty if the gateway knows none
     */
    record Sender(
            String groupId,
            String memberId,
            int memberEpoch,
            @Nullable String instanceId,
            @Nullable String rackId,
            int rebalanceTimeoutMillis,
            ClientInfo client,
            int apiVersion,
            String principal) {
        /** A sender without a principal. */
        public Sender(
                String groupId,
                String memberId,
                int memberEpoch,
                @Nullable String instanceId,
                @Nullable String rackId,
                int rebalanceTimeoutMillis,
                ClientInfo client,
                int apiVersion) {
            this(groupId, memberId, memberEpoch, instanceId, rackId, rebalanceTimeoutMillis, client, apiVersion, "");
        }

        /** The same sender without its rack and rebalance timeout. */
        public Sender unchanged() {
            return new Sender(groupId, memberId, memberEpoch, instanceId, null, -1, client, apiVersion, principal);
        }

        /** Whether the rack and the rebalance timeout are omitted. */
        public boolean isUnchanged() {
            return rackId == null && rebalanceTimeoutMillis == -1;
        }

        /** The same sender under another member id. */
        public Sender withMemberId(String id) {
            return new Sender(
                    groupId,
                    id,
                    memberEpoch,
                    instanceId,
                    rackId,
                    rebalanceTimeoutMillis,
                    client,
                    apiVersion,
                    principal);
        }
    }

    /**
     * How a gateway delivered the heartbeat.
     *
     * @param repeated see {@link MemberHeartbeat#repeated}
     * @param minIntervalMillis the shortest heartbeat interval that suits the client now (ADR 28); 0 if the client keeps the configured
     *     one and its response may be held
     * @param backlogMillis of a join: how long the oldest join of a new group has waited in the gateway (ADR 30)
     */
    record Delivery(Connection connection, boolean repeated, int minIntervalMillis, int backlogMillis) {
        /** The shortest interval of a client that is safe with any. */
        public static final int SHORTEST = 100;

        /** The shortest interval of a client that keeps the configured one, but whose response must not be held. */
        public static final int PROMPT = Integer.MAX_VALUE;

        static final Delivery PLAIN = new Delivery(Connection.UNKNOWN, false, 0);

        /** By a gateway without a backlog. */
        public Delivery(Connection connection, boolean repeated, int minIntervalMillis) {
            this(connection, repeated, minIntervalMillis, 0);
        }

        public Delivery withBacklog(int millis) {
            return new Delivery(connection, repeated, minIntervalMillis, millis);
        }

        Delivery asRepeated(boolean again) {
            return new Delivery(connection, again, minIntervalMillis, backlogMillis);
        }

        Delivery on(Connection current) {
            return new Delivery(current, repeated, minIntervalMillis, backlogMillis);
        }
    }

    Sender sender();

    Delivery delivery();

    MemberHeartbeat withDelivery(Delivery next);

    @Override
    MemberHeartbeat withConnection(Connection current);

    @Override
    default Connection connection() {
        return delivery().connection();
    }

    MemberHeartbeat withSender(Sender next);

    /** The group type that the sender expects. */
    GroupType groupType();

    /** Whether this heartbeat only renews a live member's session. */
    boolean isKeepAlive();

    /** This heartbeat, reduced to a keep-alive. */
    MemberHeartbeat asKeepAlive();

    /** Whether the member may have missed its last answer. That may have carried an assignment, so this one must. */
    default boolean repeated() {
        return delivery().repeated();
    }

    /** This heartbeat as a {@linkplain #repeated repeated} keep-alive. */
    MemberHeartbeat asRepeatedKeepAlive();

    @Override
    default String groupId() {
        return sender().groupId();
    }

    default String memberId() {
        return sender().memberId();
    }

    default int memberEpoch() {
        return sender().memberEpoch();
    }

    default @Nullable String instanceId() {
        return sender().instanceId();
    }

    default @Nullable String rackId() {
        return sender().rackId();
    }

    default int rebalanceTimeoutMillis() {
        return sender().rebalanceTimeoutMillis();
    }

    default ClientInfo client() {
        return sender().client();
    }

    /** The sender's principal, or its address if the gateway knows none. Allocates nothing. */
    default String tenant() {
        return sender().principal().isEmpty() ? client().clientHost() : sender().principal();
    }

    default int apiVersion() {
        return sender().apiVersion();
    }

    default boolean joins() {
        return memberEpoch() == JOIN_EPOCH;
    }

    default boolean leaves() {
        return memberEpoch() == LEAVE_EPOCH || memberEpoch() == TEMPORARY_LEAVE_EPOCH;
    }
}
