package io.muster.gateway.broker;

import io.muster.gateway.config.UpstreamConfig;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.utils.Utils;

/** Sends single requests to a group's coordinator, with the configured principal. Blocks, and serves one thread. */
public final class CoordinatorCalls implements AutoCloseable {
    private final BrokerSession session;
    private final Node bootstrap;

    /**
     * Opens no connection yet.
     *
     * @param config its first bootstrap server is asked for coordinators
     */
    public CoordinatorCalls(UpstreamConfig config) {
        String server = config.bootstrapServers().get(0);
        this.bootstrap = new Node(-1, Utils.getHost(server), Utils.getPort(server));
        this.session = new BrokerSession(config);
    }

    /**
     * An error of the response or of the search for the coordinator; NONE if there is none.
     *
     * @throws KafkaException if a broker does not answer
     */
    public Errors call(String groupId, AbstractRequest.Builder<?> request) {
        FindCoordinatorRequestData find = new FindCoordinatorRequestData()
                .setKeyType(FindCoordinatorRequest.CoordinatorType.GROUP.id())
                .setCoordinatorKeys(List.of(groupId));
        try {
            Coordinator found = ((FindCoordinatorResponse) session.call(
                            bootstrap, new FindCoordinatorRequest.Builder(find), ConnectionPool.TIMEOUT_MILLIS))
                    .coordinators()
                    .get(0);
            if (found.errorCode() != Errors.NONE.code()) {
                return Errors.forCode(found.errorCode());
            }
            Node coordinator = new Node(found.nodeId(), found.host(), found.port());
            return session.call(coordinator, request, ConnectionPool.TIMEOUT_MILLIS).errorCounts().keySet().stream()
                    .filter(error -> error != Errors.NONE)
                    .findFirst()
                    .orElse(Errors.NONE);
        } catch (UpstreamException e) {
            if (e.getCause() instanceof UnsupportedVersionException) {
                return Errors.UNSUPPORTED_VERSION;
            }
            throw new KafkaException(e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
