package io.muster.gateway.broker.claim;

import io.muster.core.message.ClassicCommand;
import io.muster.core.value.GroupState;
import io.muster.gateway.broker.BrokerCalls;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.broker.CoordinatorLookup;
import io.muster.gateway.broker.UpstreamException;
import io.muster.session.BrokerClassicGroups;
import io.muster.support.Futures;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists and describes classic groups as Muster's own principal, on connections that no claim uses. */
public final class ClassicGroupReader implements BrokerClassicGroups {
    private static final Logger LOG = LoggerFactory.getLogger(ClassicGroupReader.class);
    private static final int TIMEOUT_MILLIS = 5_000;

    /** The questions of this long go into one request. */
    private static final long LINGER_MILLIS = 100;

    private final BrokerClient client;
    private final BrokerCalls calls;
    private final CoordinatorLookup coordinators;

    // Confined to the client's thread.
    private final Map<Node, GroupInspector> inspectors = new HashMap<>();
    private CompletableFuture<Boolean> lingered = CompletableFuture.completedFuture(true);

    public ClassicGroupReader(BrokerClient client) {
        this.client = client;
        this.calls = new BrokerCalls(client, TIMEOUT_MILLIS, TIMEOUT_MILLIS);
        this.coordinators = new CoordinatorLookup(client, client.brokers());
    }

    @Override
    public CompletableFuture<GroupIds> list() {
        return Futures.all(client.brokers().listed().stream().map(this::listAt).toList())
                .thenApply(byBroker -> new GroupIds(idsOf(byBroker, false), idsOf(byBroker, true)));
    }

    private static List<String> idsOf(List<List<ListedGroup>> byBroker, boolean empty) {
        return byBroker.stream()
                .flatMap(List::stream)
                .filter(group -> group.groupState().equals(GroupState.EMPTY.kafkaName()) == empty)
                .map(ListedGroup::groupId)
                .toList();
    }

    /** A broker before 3.8 can neither filter by the type nor name it, and has classic groups only. */
    private CompletableFuture<List<ListedGroup>> listAt(Node broker) {
        return calls.call(broker, new ListGroupsRequest.Builder(new ListGroupsRequestData()), ListGroupsResponse.class)
                .thenApply(response -> response.data().groups().stream()
                        .filter(group -> group.protocolType().equals(ClassicCommand.CONSUMER_PROTOCOL)
                                && (group.groupType().isEmpty()
                                        || group.groupType().equalsIgnoreCase("classic")))
                        .toList())
                .exceptionally(failure -> {
                    LOG.atDebug()
                            .addKeyValue("broker", broker.id())
                            .setCause(failure)
                            .log("its groups cannot be listed");
                    return List.of();
                });
    }

    @Override
    public CompletableFuture<Optional<Description>> describe(String groupId) {
        return read(groupId).thenApply(ClassicGroupReader::description);
    }

    /** Muster's principal has claimed no group that it may not describe. */
    @Override
    public CompletableFuture<Optional<String>> markOf(String groupId, String claimName) {
        return read(groupId)
                .thenApply(group -> group.errorCode() == Errors.GROUP_AUTHORIZATION_FAILED.code()
                        ? Optional.empty()
                        : requireAnswer(group).members().stream()
                                .filter(member -> claimName.equals(member.groupInstanceId()))
                                .map(member -> ClaimMetadata.markIn(member.memberMetadata()))
                                .findFirst());
    }

    private CompletableFuture<DescribedGroup> read(String groupId) {
        return client.submit(() -> linger().thenCompose(due -> coordinators.find(groupId))
                .thenCompose(coordinator -> {
                    coordinators.forget(groupId);
                    return inspectors
                            .computeIfAbsent(coordinator, added -> new GroupInspector(client, added))
                            .describe(groupId);
                }));
    }

    private CompletableFuture<Boolean> linger() {
        if (lingered.isDone()) {
            CompletableFuture<Boolean> next = new CompletableFuture<>();
            client.schedule(LINGER_MILLIS, () -> next.complete(true));
            lingered = next;
        }
        return lingered;
    }

    private static DescribedGroup requireAnswer(DescribedGroup group) {
        Errors error = Errors.forCode(group.errorCode());
        if (error != Errors.NONE && error != Errors.GROUP_ID_NOT_FOUND) {
            throw new CompletionException(new UpstreamException("the broker answers " + error.name()));
        }
        return group;
    }

    private static Optional<Description> description(DescribedGroup group) {
        // A group keeps its protocol type without members, and a group that is gone has none.
        if (!requireAnswer(group).protocolType().equals(ClassicCommand.CONSUMER_PROTOCOL)) {
            return Optional.empty();
        }
        return Optional.of(new Description(
                MigrationSteps.stateOf(group),
                group.protocolData(),
                GroupOccupants.classicStreams(group).isPresent(),
                MigrationSteps.consumersOf(group)));
    }
}
