package io.muster.gateway.coordinator;

import io.muster.cluster.NodeDirectory;
import io.muster.core.message.Response;
import io.muster.session.ConnectedGateway;
import io.muster.session.CoordinatorAnswer;
import io.muster.session.GatewayReports;
import java.util.concurrent.Executor;

/** A connection of this gateway to a node, from its start to its end: to another process, or to the node of this one. Any thread. */
interface NodeSession {
    String nodeId();

    /** Whether a request sent now would not pile up. */
    boolean isReady();

    boolean hasEnded();

    /** Sends a request; nothing happens if the session has ended. Its answer goes to the {@link Listener}, maybe before this returns. */
    void send(PendingRequest request);

    GatewayReports reports();

    /** Shows the node that this process runs. A gateway that announces its presence need not. */
    void ping();

    /** The node has not answered for seconds. A session with another process ends, so that a new one can be opened. */
    default void onSilent() {}

    /** Gives each session its listener. */
    interface Events {
        /** @param eventThread runs, in order, what may be slow */
        Listener listenTo(NodeSession session, Executor eventThread);
    }

    /**
     * This gateway at the end of one session. Every method returns at once: owned groups and the answers to heartbeats and admissions are
     * handled on the calling thread, so that no answer overtakes the owned groups, and all else on the event thread.
     */
    interface Listener extends ConnectedGateway {
        /** The first call on the event thread, which the session makes itself. So many requests may be unanswered from now on. */
        void onOpened(int maxInFlight);

        void onAnswer(long number, CoordinatorAnswer answer);

        /** Refuses a request that cannot be sent, on the calling thread. */
        void onUnsendable(long number, Response.Refused refusal);

        void onNodes(NodeDirectory directory);

        /** The session is ready again, see {@link NodeSession#isReady}. */
        void onReady();

        void onClosed();
    }
}
