package io.muster.gateway.broker.listing;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.muster.core.collection.SafeCopies;
import io.muster.core.message.ClassicCommand;
import io.muster.core.state.HistoryMessages;
import io.muster.core.value.GroupState;
import io.muster.gateway.broker.BrokerCalls;
import io.muster.gateway.broker.BrokerClient;
import io.muster.gateway.upstream.UpstreamException;
import io.muster.session.CoordinatedGroups.GroupIds;
import io.muster.support.Futures;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.requests.ListGroupsRequest;
import org.apache.kafka.common.requests.ListGroupsResponse;

/** Asks every broker for its groups, and says what the answers leave out. Thread-safe. */
final class GroupLister {
    /** The brokers log each denial, so the question is rare. */
    private static final long RIGHTS_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final BrokerClient client;
    private final BrokerCalls calls;
    private volatile boolean hasSeenGroups;
    private volatile Set<String> shareGroups = Set.of();

    // Confined to the client's thread.
    private CompletableFuture<Boolean> listsAll = completedFuture(true);
    private long rightsDueNanos;

    private record Listed(List<ListedGroup> groups, List<String> gaps) {}

    GroupLister(BrokerClient client, BrokerCalls calls) {
        this.client = client;
        this.calls = calls;
        this.rightsDueNanos = client.nanoTime();
    }

    /** Whether the brokers have ever listed a group. Fails if they cannot tell. */
    CompletableFuture<Boolean> hasGroups() {
        return hasSeenGroups
                ? completedFuture(true)
                : list().thenApply(listed -> {
                    if (!hasSeenGroups && !listed.gaps().isEmpty()) {
                        throw new CompletionException(
                                new UpstreamException("the brokers have not listed their groups"));
                    }
                    return hasSeenGroups;
                });
    }

    /** As of the last answer of {@link #all}. */
    boolean isShareGroup(String groupId) {
        return shareGroups.contains(groupId);
    }

    /** A broker before 3.8 can neither filter by the type nor name it, and has classic groups only. */
    CompletableFuture<GroupIds> classicConsumers() {
        return list().thenApply(listed -> ids(
                listed,
                group -> group.protocolType().equals(ClassicCommand.CONSUMER_PROTOCOL)
                        && (group.groupType().isEmpty() || group.groupType().equalsIgnoreCase("classic"))));
    }

    CompletableFuture<GroupIds> all() {
        Predicate<ListedGroup> isShare = group -> group.groupType().equalsIgnoreCase("share");
        return list().thenCombine(client.submit(this::listsAll), (listed, complete) -> {
            List<String> gaps = new ArrayList<>(listed.gaps());
            if (!complete) {
                gaps.add(
                        "Muster's principal lacks DESCRIBE on the cluster, so the brokers list only the groups that it may describe.");
            }
            List<String> share = listed.groups().stream()
                    .filter(isShare)
                    .map(ListedGroup::groupId)
                    .sorted()
                    .toList();
            shareGroups = SafeCopies.setOf(share);
            if (!share.isEmpty()) {
                gaps.add("Share groups have no committed offsets, and are left out: "
                        + HistoryMessages.abbreviated(share) + ".");
            }
            return ids(new Listed(listed.groups(), gaps), isShare.negate());
        });
    }

    /** Old clients may commit without a group id, which no admin call could name. */
    private static GroupIds ids(Listed listed, Predicate<ListedGroup> wanted) {
        List<String> live = new ArrayList<>();
        List<String> empty = new ArrayList<>();
        for (ListedGroup group : listed.groups()) {
            if (wanted.test(group) && !group.groupId().isEmpty()) {
                (group.groupState().equals(GroupState.EMPTY.kafkaName()) ? empty : live).add(group.groupId());
            }
        }
        return new GroupIds(live, empty, listed.gaps());
    }

    private CompletableFuture<Listed> list() {
        List<Node> brokers = client.brokers().listed();
        if (brokers.isEmpty()) {
            return completedFuture(new Listed(List.of(), List.of("No broker has answered yet.")));
        }
        return Futures.all(brokers.stream().map(this::listAt).toList())
                .thenApply(all -> new Listed(
                        all.stream().flatMap(each -> each.groups().stream()).toList(),
                        all.stream().flatMap(each -> each.gaps().stream()).toList()));
    }

    /** A broker that is loading some of its groups lists the others, with an error. */
    private CompletableFuture<Listed> listAt(Node broker) {
        String gap = "The groups of broker " + broker.id() + " may be missing or outdated, because ";
        return calls.call(broker, new ListGroupsRequest.Builder(new ListGroupsRequestData()), ListGroupsResponse.class)
                .thenApply(response -> {
                    if (!response.data().groups().isEmpty()) {
                        hasSeenGroups = true;
                    }
                    Errors error = Errors.forCode(response.data().errorCode());
                    return new Listed(
                            response.data().groups(),
                            error == Errors.NONE ? List.of() : List.of(gap + "it answers " + error.name() + "."));
                })
                .exceptionally(failure -> new Listed(
                        List.of(), List.of(gap + Futures.unwrap(failure).getMessage() + ".")));
    }

    private CompletableFuture<Boolean> listsAll() {
        if (client.nanoTime() - rightsDueNanos >= 0) {
            rightsDueNanos = client.nanoTime() + RIGHTS_NANOS;
            DescribeClusterRequestData request =
                    new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true);
            CompletableFuture<Boolean> before = listsAll;
            listsAll = client.brokers()
                    .askAny(broker -> calls.call(
                            broker, new DescribeClusterRequest.Builder(request), DescribeClusterResponse.class))
                    .thenApply(response -> response.data().errorCode() != Errors.NONE.code()
                            || (response.data().clusterAuthorizedOperations() & (1 << AclOperation.DESCRIBE.code()))
                                    != 0)
                    .exceptionallyCompose(failure -> before);
        }
        return listsAll;
    }
}
