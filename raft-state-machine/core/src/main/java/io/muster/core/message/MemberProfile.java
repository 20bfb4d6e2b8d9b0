package io.muster.core.message;

import io.muster.core.value.classic.ClassicProfile;
import io.muster.core.value.member.ClientInfo;
import org.jspecify.annotations.Nullable;

/** The metadata that a member reported. */
public interface MemberProfile extends GroupRecord.OfMember {
    /**
     * The member metadata common to all group types.
     *
     * @param instanceId the instance id of a static member; otherwise null
     * @param rebalanceTimeoutMillis how long the member may take to give something up, milliseconds; -1 if it did not say
     */
    record Details(
            String memberId,
            @Nullable String instanceId,
            @Nullable String rackId,
            ClientInfo client,
            int rebalanceTimeoutMillis) {
        /** The details of a member that joins with this heartbeat. */
        public static Details of(MemberHeartbeat heartbeat) {
            return new Details(heartbeat.memberId(), null, null, heartbeat.client(), -1).updatedBy(heartbeat);
        }

        /** The details of a member that has reported nothing. */
        public static Details of(String memberId) {
            return new Details(memberId, null, null, new ClientInfo("", ""), -1);
        }

        /** The details after this heartbeat, under the heartbeat's member id. */
        public Details updatedBy(MemberHeartbeat heartbeat) {
            return new Details(
                    heartbeat.memberId(),
                    latest(heartbeat.instanceId(), instanceId),
                    latest(heartbeat.rackId(), rackId),
                    heartbeat.client(),
                    heartbeat.rebalanceTimeoutMillis() == -1
                            ? rebalanceTimeoutMillis
                            : heartbeat.rebalanceTimeoutMillis());
        }

        /** The same details under another member id. */
        public Details withMemberId(String id) {
            return new Details(id, instanceId, rackId, client, rebalanceTimeoutMillis);
        }
    }

    Details details();

    @Override
    default String memberId() {
        return details().memberId();
    }

    default @Nullable String instanceId() {
        return details().instanceId();
    }

    default @Nullable String rackId() {
        return details().rackId();
    }

    /** Empty for a consumer. */
    default String processId() {
        return "";
    }

    /** Null unless the member speaks the classic protocol. */
    default @Nullable ClassicProfile classic() {
        return null;
    }

    default ClientInfo client() {
        return details().client();
    }

    default int rebalanceTimeoutMillis() {
        return details().rebalanceTimeoutMillis();
    }

    /** The value that was sent, or else the previous one. */
    static <T> @Nullable T latest(@Nullable T sent, @Nullable T known) {
        return sent == null ? known : sent;
    }
}
