package io.muster.gateway.coordinator;

import io.muster.cluster.KnownNodes;
import io.muster.support.Timers;
import java.util.List;

/** The threads and sockets under a {@link ClusterCoordinator}, which the simulation replaces. */
interface NodeTransport {
    Timers timers();

    /** Begins to keep a session open with every node. */
    void connect(NodeSession.Events events);

    List<NodeSession> sessions();

    /** The nodes to connect to. */
    KnownNodes nodes();

    void close();
}
