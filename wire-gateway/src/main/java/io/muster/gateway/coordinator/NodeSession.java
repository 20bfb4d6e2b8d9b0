package io.muster.gateway.coordinator;

import io.muster.cluster.NodeDirectory;
import io.muster.core.message.ClaimOutcome;
import io.muster.runtime.port.TopicReport;
import io.muster.session.ConnectedGateway.LeasedWatch;
import io.muster.session.ConnectedGateway.OwnedChange;
import io.muster.session.ConnectedGateway.RequestedClaim;
import io.muster.session.ConnectedGateway.TopicRefresh;
import io.muster.session.CoordinatorAnswer;
import io.muster.session.GatewayPresence;
import io.muster.session.RefusalTally;
import io.muster.session.ShardLeadership;
import java.util.List;
import java.util.Set;

/** A connection of this gateway to a node, from its start to its end: to another process, or to the node of this one. Any thread. */
interface NodeSession {
    String nodeId();

    /** Whether a request sent now would not pile up. */
    boolean isReady();

    boolean hasEnded();

    /** Sends a request; nothing happens if the session has ended. Its answer goes to the {@link Events}, maybe before this returns. */
    void send(PendingRequest request);

    /** Reports the outcome of a claim operation that the node asked for. */
    void claimReported(long operationId, ClaimOutcome outcome);

    /** Reports what was found out of the topics of a lease. */
    void topicsReported(TopicLease lease, TopicReport report);

    /** Reports that a CreateTopics, DeleteTopics or CreatePartitions went through this gateway. */
    void topicsChanged(Set<String> names, Set<String> deleted);

    /** Replaces this gateway's warnings for operators. */
    void setWarnings(List<String> lines);

    /** Sends the latest counts of some refusals. */
    void refusals(List<RefusalTally> tallies);

    /** Announces where this gateway takes clients. The node answers with {@link Events#onLiveGateways}. */
    void presence(GatewayPresence presence);

    /** Shows the node that this process runs. A gateway that announces its presence need not. */
    default void ping() {}

    /** Receives the events of all sessions. Those of one session come one at a time, except for answers and owned groups. */
    interface Events {
        /**
         * The node may be asked from now on.
         *
         * @param shards of the cluster
         * @param maxInFlight how many requests of this session may be unanswered
         */
        void onOpened(NodeSession session, int shards, int maxInFlight);

        void onAnswer(NodeSession session, long number, CoordinatorAnswer answer);

        void onLeadership(NodeSession session, ShardLeadership leadership);

        void onOwnedGroups(NodeSession session, OwnedChange change);

        void onClaimRequest(NodeSession session, RequestedClaim task);

        void onTopicLease(NodeSession session, LeasedWatch watch);

        void onTopicRefresh(NodeSession session, TopicRefresh refresh);

        void onLiveGateways(NodeSession session, List<GatewayPresence> gateways);

        /** The node knows this directory of nodes. */
        void onNodes(NodeDirectory directory);

        /** The session is ready again, see {@link #isReady}. */
        void onReady(NodeSession session);

        void onClosed(NodeSession session);
    }
}
