package io.muster.gateway.broker.metadata;

import io.muster.core.value.GroupState;
import io.muster.core.value.GroupType;
import io.muster.gateway.broker.BrokerSession;
import io.muster.gateway.broker.SessionPool;
import io.muster.gateway.broker.UpstreamException;
import io.muster.gateway.config.UpstreamConfig;
import io.muster.gateway.kafka.BrokerAddress;
import io.muster.gateway.kafka.BrokerGroups;
import io.muster.gateway.kafka.VirtualBrokers;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the groups of their coordinators, as Muster's own principal: a client's connection leads to one broker only. */
public final class BrokerGroupReader implements BrokerGroups, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerGroupReader.class);
    private static final int CONNECTIONS = 2;
    private static final int TIMEOUT_MILLIS = 3_000;
    private static final long TOTAL_MILLIS = 10_000;

    private final VirtualBrokers brokers;
    private final SessionPool sessions;

    /** Connects only when it is asked. */
    public BrokerGroupReader(UpstreamConfig config, VirtualBrokers brokers) {
        this.brokers = brokers;
        this.sessions = new SessionPool(config, "broker-groups", CONNECTIONS);
    }

    @Override
    public CompletableFuture<Set<String>> running(Set<String> groupIds, int brokerId) {
        CompletableFuture<Set<String>> answer =
                new CompletableFuture<Set<String>>().completeOnTimeout(Set.of(), TOTAL_MILLIS, TimeUnit.MILLISECONDS);
        try {
            sessions.execute(
                    session -> answer.complete(answer.isDone() ? Set.of() : read(session, groupIds, brokerId)),
                    failure -> answer.complete(Set.of()));
        } catch (RejectedExecutionException stopping) {
            answer.complete(Set.of());
        }
        return answer;
    }

    @Override
    public void close() {
        sessions.close();
    }

    private Set<String> read(BrokerSession session, Set<String> groupIds, int brokerId) {
        ListGroupsRequestData request = new ListGroupsRequestData()
                .setTypesFilter(List.of(GroupType.CONSUMER.kafkaName(), GroupType.STREAMS.kafkaName()));
        Set<String> running = new HashSet<>();
        try {
            for (Node coordinator : coordinators(session, groupIds, brokerId)) {
                ((ListGroupsResponse) session.call(coordinator, new ListGroupsRequest.Builder(request), TIMEOUT_MILLIS))
                        .data().groups().stream()
                                .filter(group -> !group.groupState().equals(GroupState.EMPTY.kafkaName()))
                                .map(ListedGroup::groupId)
                                .filter(groupIds::contains)
                                .forEach(running::add);
            }
        } catch (UpstreamException e) {
            LOG.atDebug().setCause(e).log("the brokers did not say which groups they coordinate");
        }
        return running;
    }

    private List<Node> coordinators(BrokerSession session, Set<String> groupIds, int brokerId)
            throws UpstreamException {
        BrokerAddress address = brokers.upstreamOf(brokerId)
                .orElseThrow(() -> new UpstreamException("broker " + brokerId + " has no address"));
        FindCoordinatorRequestData request = new FindCoordinatorRequestData().setCoordinatorKeys(List.copyOf(groupIds));
        FindCoordinatorResponse response = (FindCoordinatorResponse) session.call(
                new Node(brokerId, address.host(), address.port()),
                new FindCoordinatorRequest.Builder(request),
                TIMEOUT_MILLIS);
        return response.coordinators().stream()
                .filter(found -> found.errorCode() == Errors.NONE.code())
                .map(found -> new Node(found.nodeId(), found.host(), found.port()))
                .distinct()
                .toList();
    }
}
