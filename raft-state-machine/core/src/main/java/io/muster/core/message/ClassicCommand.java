package io.muster.core.message;

import io.muster.core.value.classic.ClassicSubscription;
import io.muster.core.value.member.ClientInfo;
import org.jspecify.annotations.Nullable;

/**
 * A request of the classic protocol about a group that Muster may own. GROUP_ID_NOT_FOUND means that it does not, so that the request is
 * for the brokers. LeaveGroup is {@link GroupCommand.RemoveMembers}.
 */
public sealed interface ClassicCommand extends ConsumerCommand, MemberRequest {
    /** The only protocol type that a consumer group takes. */
    String CONSUMER_PROTOCOL = "consumer";

    /** A member id that no group has. */
    String PROBE_MEMBER_ID = "?";

    /** @param instanceId null unless the member is static */
    record Sender(String groupId, String memberId, @Nullable String instanceId, Connection connection) {
        /** A sender as its request names it. */
        public Sender(String groupId, String memberId, @Nullable String instanceId) {
            this(groupId, memberId, instanceId, Connection.UNKNOWN);
        }

        Sender on(Connection current) {
            return new Sender(groupId, memberId, instanceId, current);
        }
    }

    Sender sender();

    @Override
    default String groupId() {
        return sender().groupId();
    }

    @Override
    default Connection connection() {
        return sender().connection();
    }

    default String memberId() {
        return sender().memberId();
    }

    /**
     * JoinGroup; answered with {@link Response.ClassicJoined} or {@link Response.JoinUpstream}.
     *
     * @param isNew whether the client named no member id, so that its gateway made one up
     * @param learnsId whether a new dynamic member gets its id first, and joins again (KIP-394)
     */
    record Join(
            Sender sender,
            boolean isNew,
            boolean learnsId,
            ClientInfo client,
            String protocolType,
            ClassicSubscription subscription)
            implements ClassicCommand {
        /** See {@link MemberHeartbeat#tenant}. */
        public String tenant() {
            return subscription.principal().isEmpty() ? client.clientHost() : subscription.principal();
        }

        @Override
        public Join withConnection(Connection current) {
            return new Join(sender.on(current), isNew, learnsId, client, protocolType, subscription);
        }
    }

    /** SyncGroup; answered with {@link Response.ClassicSynced}. Versions before 5 name no protocol. */
    record Sync(
            Sender sender,
            int generation,
            @Nullable String protocolType,
            @Nullable String protocolName) implements ClassicCommand {
        @Override
        public Sync withConnection(Connection current) {
            return new Sync(sender.on(current), generation, protocolType, protocolName);
        }
    }

    /** Heartbeat; answered with {@link Response.Done}, or with REBALANCE_IN_PROGRESS if the member must rejoin. */
    record Heartbeat(Sender sender, int generation) implements ClassicCommand {
        /** A gateway asks in this way whether a claim may be why the broker has refused a join. */
        public static Heartbeat probe(String groupId) {
            return new Heartbeat(new Sender(groupId, PROBE_MEMBER_ID, null), -1);
        }

        public boolean isProbe() {
            return memberId().equals(PROBE_MEMBER_ID);
        }

        @Override
        public Heartbeat withConnection(Connection current) {
            return new Heartbeat(sender.on(current), generation);
        }
    }
}
